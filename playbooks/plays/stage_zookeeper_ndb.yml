---
# NDB and ZooKeeper after their installation, in the order that NDB's protocol demands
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

# The data nodes start meanwhile
- name: Set up ZooKeeper
  ansible.builtin.import_playbook: zookeeper.yml

- name: Wait for the data nodes to start
  hosts: ndb_datanode
  <<: *on_vms
  tasks:
    - name: End the play if all data nodes are up to date
      ansible.builtin.meta: end_play
      when: _ndb_datanode_steps.values() is not any
      tags: [service]
    - name: Wait for the data nodes, and restart them one per node group if needed
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: finish.yml
        public: true

- name: Set up the SQL nodes
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  <<: *on_vms
  tasks:
    - name: End the run if a host has failed
      ansible.builtin.import_tasks: tasks/no_vm_lost.yml
      tags: [service, health]
    - name: Configure and start the SQL nodes
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: run.yml

# The SQL nodes must know a data node before it starts, or it disconnects them
- name: Start new data nodes
  hosts: ndb_datanode
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if there are no new data nodes
      ansible.builtin.meta: end_play
      when: _ndb_datanode_cluster is not defined or _ndb_datanode_cluster.newcomer_ids | length == 0
      tags: [service]
    - name: Start the new data nodes
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: new_nodes.yml
        apply:
          tags: [configure, ndb, service]
      tags: [service]

- name: Redistribute data to added data nodes, if any
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  <<: *on_vms
  tasks:
    - name: Create the node groups and reorganize the tables
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: grow.yml

- name: Record the node groups of new data nodes
  hosts: ndb_mgmd:!left_out
  <<: *on_vms
  tasks:
    - name: Update the NDB configuration
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: record_node_groups.yml

# A restore needs everything up to here, and nothing that follows may touch its tables
- name: Check that no restore is unfinished
  ansible.builtin.import_playbook: unfinished.yml
  vars:
    _state_checkpoint: second

- name: Record the databases before a file system is stored in them
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [configure, ndb]
  tasks:
    - name: Record the databases of the file systems
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: databases.yml
      when: not _state_unfinished.has_recorded_databases | default(true)

- name: Create or migrate the metadata schema
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  <<: *on_vms
  tasks:
    - name: Create or migrate the schema
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: schema.yml
