---
# Backs up the database, ZooKeeper's tree, settings and secrets, while the deployment is in use.
# Plays tagged "never" also test ansible_run_tags, because a tag that an importing playbook adds would select them
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: backup
      whole: backup
      extras: [list, verify]
      alone: [list, verify]
      hosts: [localhost, zookeeper, ndb_mgmd, ndb_datanode, ndb_sql]

- name: List or verify backups
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [never, list, verify]
  tasks:
    - name: List or verify backups
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: inspect.yml
      when: ansible_run_tags | intersect(['list', 'verify']) | length > 0 and __scope_nested is not defined

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml
  when: &backs_up ansible_run_tags | intersect(['list', 'verify']) | length == 0 or __scope_nested is defined

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml
  vars:
    _members_required_tiers: []
  when: *backs_up

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml
  when:
    - *backs_up
    - __scope_nested is not defined

- name: Find the servers that are running
  hosts: zookeeper:ndb_mgmd:ndb_datanode:ndb_sql:!left_out
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  any_errors_fatal: false
  gather_facts: false
  tags: [backup]
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Inspect the VM
      ansible.builtin.import_role:
        name: lambdafs.cluster.backup
        tasks_from: find_host.yml
      when: *backs_up

- name: Back up NDB and ZooKeeper
  <<: *on_control_node
  tags: [backup]
  roles:
    - role: lambdafs.cluster.backup
      when: *backs_up
