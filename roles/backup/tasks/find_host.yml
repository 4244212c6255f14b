---
# Runs on the ZooKeeper and NDB hosts. Each healthy one records what the control node needs to delegate tasks to it
- name: Skip a host that is not set up
  ansible.builtin.meta: end_host
  when: inventory_hostname not in __lambdafs_hosts

- name: Check that the VM is reachable
  ansible.builtin.ping:
  ignore_unreachable: true
  register: __backup_ping

- name: Skip a VM that is unreachable
  ansible.builtin.meta: end_host
  when: __backup_ping is unreachable

- name: Inspect the ZooKeeper server
  ansible.builtin.include_tasks: find_zookeeper.yml
  when: inventory_hostname in __lambdafs_zookeeper_staying and 'zookeeper' not in __backup_down_tiers

- name: Inspect the SQL node
  ansible.builtin.include_tasks: find_sql_node.yml
  when: inventory_hostname in __lambdafs_ndb_sql_hosts and 'ndb_sql' not in __backup_down_tiers

- name: Inspect the data node
  ansible.builtin.include_tasks: find_data_node.yml
  when: inventory_hostname in __lambdafs_ndb_datanode_hosts and 'ndb_datanode' not in __backup_down_tiers
