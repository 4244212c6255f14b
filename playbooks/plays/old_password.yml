---
# Ends a run that has distributed the database password to all its users
- name: Check that the run reached every user of the password
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: End the run if a host has failed
      ansible.builtin.import_tasks: tasks/no_vm_lost.yml

- name: Discard the old database password, if any
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Keep the old password if this run has skipped hosts or tasks
      ansible.builtin.meta: end_play
      when: ansible_limit is defined or ansible_skip_tags | difference(['verify']) | length > 0
    - name: Require that every driver has the current password
      lambdafs.cluster._guard:
        name: driver is configured
        state: required
        hosts: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
        action: discard the old password
      run_once: true
    - name: Discard the old password
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: discard_old_password.yml
