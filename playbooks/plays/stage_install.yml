---
- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml

- name: Wait for SSH on new VMs
  hosts: aws_ec2
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [configure, zookeeper, ndb, namenodes, driver]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip VMs that booted long ago or belong to other tiers
      ansible.builtin.meta: end_host
      when: >-
        not __lambdafs_may_be_booting
        or ansible_run_tags is subset(['ndb', 'zookeeper'])
           and group_names | select('match', ansible_run_tags | join('|')) | length == 0
      tags: [always]
    - name: Wait until the VM answers over SSH
      ansible.builtin.wait_for_connection:
        timeout: "{{ lambdafs_ssh_timeout }}"
      register: __lambdafs_reached
      when: not ansible_check_mode

# Before the checks, which read the data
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

- name: Check the hosts of every tier
  ansible.builtin.import_playbook: check_hosts.yml

- name: Install the software of every tier
  ansible.builtin.import_playbook: install.yml
