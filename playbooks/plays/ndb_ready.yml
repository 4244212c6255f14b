---
# Before NDB's nodes are restarted or upgraded
- name: Check that NDB is ready for restarts
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [ndb]
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Check for operations that a restart would interrupt
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: ready.yml
    - name: Record that NDB is ready for restarts
      lambdafs.cluster._guard:
        name: NDB is ready for restarts
        state: passed
