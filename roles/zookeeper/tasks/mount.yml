---
- name: Store ZooKeeper's snapshots and transaction logs on the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: data_volume.yml
  vars:
    _settings_directories: >-
      {{ {zookeeper_data_dir: 'zookeeper.service', zookeeper_data_log_dir: 'zookeeper.service'} }}
