---
- name: Gather ZooKeeper server state
  lambdafs.cluster.zookeeper_server_info:
    method: "{{ __zookeeper_method }}"
    preinstalled_home: "{{ zookeeper_preinstalled_home }}"
    archive_home: "{{ __zookeeper_archive_home }}"
    conf_dir: "{{ zookeeper_conf_dir }}"
    data_dir: "{{ zookeeper_data_dir }}"
    log_dir: "{{ zookeeper_data_log_dir }}"
    exporter: "{{ __zookeeper_exporter }}"
    user: "{{ zookeeper_user }}"
    files: "{{ ([__lambdafs_needrestart, __zookeeper_unit] + __zookeeper_exporter_files) | map(attribute='path') }}"
    expected: "{{ __zookeeper_expected if __zookeeper_compares_config | default(false) else omit }}"
    restart_asked_ago: "{{ now().timestamp() - zookeeper_restart_asked | int if zookeeper_restart_asked | int else 0 }}"
  register: _zookeeper_server
