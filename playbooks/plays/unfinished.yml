---
# Before a playbook's first change: finds unfinished operations, and ends the run unless it can finish or tolerate them.
# A playbook that creates or starts VMs imports it twice, with _state_checkpoint: first, and second once SSH works
- name: Check for unfinished operations, and apply the deadline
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
    # vms.yml rejects own machines with a problem. They may be another deployment's, so their state means nothing here
    - name: End the play if there is nothing to check
      ansible.builtin.meta: end_play
      when: >-
        __lambdafs_scope is not defined
        or _state_checkpoint | default('') == 'second' and not _state_unfinished.needs_second_check | default(false)
        or __lambdafs_scope.playbook == 'site' and _own_hosts_plan.problems | default([]) | length > 0

    - name: Compare the unfinished operations with this run
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: unfinished.yml

    - name: Turn off the metadata caches of an interrupted experiment
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: cache_off.yml
      loop: "{{ _state_unfinished.caches_to_turn_off | default([]) }}"
      loop_control:
        loop_var: _experiment_cached_system
      when: &turns_off _state_unfinished.caches_to_turn_off | length > 0

    # Not in a block, whose condition would skip the refusal once the role has updated _state_unfinished
    - name: Compare what is still unfinished with this run
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: unfinished.yml
      vars:
        _state_has_restarted: true
      when: *turns_off

    - name: Apply the deadline unless this run already has, or only reports
      ansible.builtin.include_role:
        name: lambdafs.cluster.deadline
        rolespec_validate: false
      when: __lambdafs_on_aws and _deadline_plan is not defined and __lambdafs_scope.playbook != 'status'
