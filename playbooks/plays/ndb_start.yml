---
# NDB after its installation, up to the start of its data nodes, which ndb_finish.yml waits for
- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml

- name: Generate the database password
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [configure, ndb]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Generate a password if none exists
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: password.yml
        apply:
          tags: [configure, ndb, service]
      when:
        - groups['ndb_mgmd'] | default([]) | length > 0 and lambdafs_ndb_password is falsy
        - __lambdafs_ndb_password_file is not file
      tags: [service]

- name: Stop SQL nodes that are being removed
  hosts: without_sql_node
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
    tags: [configure, ndb]
    roles:
      - role: lambdafs.cluster.members
  tasks:
    - name: Stop the SQL node
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: retire.yml
      tags: [service]

- name: Configure the NDB management servers
  hosts: ndb_mgmd:!left_out
  <<: *on_vms
  tasks:
    - &guard
      name: End the run if a host has failed
      ansible.builtin.import_tasks: tasks/no_vm_lost.yml
      tags: [service, health]
    - name: Configure and start the servers
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: run.yml
      vars:
        _ndb_mgmd_state_is_current: true

- name: Start the data nodes, except those added to a running cluster
  hosts: ndb_datanode
  <<: *on_vms
  tasks:
    - *guard
    - name: Configure all data nodes and start the existing ones
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: start.yml
      vars:
        _ndb_datanode_state_is_current: true
