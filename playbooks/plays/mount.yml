---
- name: Mount the data volumes of ZooKeeper, management servers and SQL nodes
  hosts: zookeeper:ndb_mgmd:ndb_sql:!left_out
  tags: [configure]
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Skip VMs without a data volume
      ansible.builtin.meta: end_host
      when: >-
        lookup('ansible.builtin.vars', 'lambdafs_%s_data_volume_gib'
               | format(group_names | intersect(['zookeeper', 'ndb_mgmd', 'ndb_sql']) | first)) | int == 0
      tags: [zookeeper, ndb]
    - name: Use the data volume for ZooKeeper
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: mount.yml
        apply:
          tags: [configure, zookeeper]
      when: "'zookeeper' in group_names"
      tags: [zookeeper]
    - name: Use the data volume for the management server
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: mount.yml
        apply:
          tags: [configure, ndb]
      when: "'ndb_mgmd' in group_names"
      tags: [ndb]
    - name: Use the data volume for the SQL node
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: mount.yml
        apply:
          tags: [configure, ndb]
      when: inventory_hostname in __lambdafs_ndb_sql_hosts
      tags: [ndb]
