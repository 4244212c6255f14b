---
- name: Store ZooKeeper's snapshots and transaction logs on the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.data_volume
    tasks_from: mount.yml
  vars:
    _data_volume_directories: >-
      {{ {zookeeper_data_dir: 'zookeeper.service', zookeeper_data_log_dir: 'zookeeper.service'} }}
