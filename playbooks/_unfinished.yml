---
# Before a playbook's first change: finds unfinished operations, and ends the run unless it can finish or tolerate them.
# A playbook that creates or starts VMs imports it twice, with _state_checkpoint: first, and second once SSH works
- name: Check for unfinished operations
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Compare the unfinished operations with this run
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: unfinished.yml
        rolespec_validate: false
        apply:
          tags: [always]
      when: >-
        _state_unfinished.needs_second_check | default(false) if _state_checkpoint | default('') == 'second'
        else __lambdafs_scope is defined

- name: Apply the deadline
  ansible.builtin.import_playbook: _stop_after.yml
