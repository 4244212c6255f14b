---
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: verify
      whole: verify
      parts: &tiers [zookeeper, ndb, eks, openwhisk, driver]
      skippable: *tiers
      internal: [health, namenodes]

- name: Load the deployment state unless this run already has
  ansible.builtin.import_playbook: plays/state.yml
  vars:
    state_lock: false
  when: _members_vms is not defined

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

# First, because every other task would fail on a full root volume without naming it
- name: Check the volumes of ZooKeeper
  hosts: zookeeper:!left_out
  tags: [verify, zookeeper]
  <<: &check_volumes
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
    roles:
      - role: lambdafs.cluster.members
    tasks:
      - name: Check that no file system is full
        lambdafs.cluster._vm_check:

- name: Check the volumes of NDB
  hosts: ndb_mgmd:ndb_datanode:ndb_sql:!left_out
  tags: [verify, ndb]
  <<: *check_volumes

- name: Check the volumes of drivers, clients and HopsFS NameNodes
  hosts: driver_lambdafs:driver_hopsfs:client_lambdafs:client_hopsfs:namenode_hopsfs:!left_out
  tags: [verify, driver]
  <<: *check_volumes

# Before the tiers, whose checks would only report a timeout
- name: Verify the firewall of your own machines
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tags: [verify]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Check the firewall
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        tasks_from: firewall_verify.yml
      when: not __lambdafs_on_aws and lambdafs_firewall | bool and __scope_nested is not defined

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml
  when: __scope_nested is not defined

- name: Verify each tier
  ansible.builtin.import_playbook: plays/verify_tiers.yml
