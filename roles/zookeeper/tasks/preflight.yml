---
- name: Validate the ZooKeeper hosts and settings
  ansible.builtin.assert:
    that: __zookeeper_problems | length == 0
    fail_msg: "{{ __zookeeper_problems | join('\n') }}"
    quiet: true
  vars:
    __zookeeper_problems: >-
      {{ __lambdafs_blank_problems
         or __zookeeper_servers | lambdafs.cluster.zookeeper_problems
         + __zookeeper_given | lambdafs.cluster._zookeeper_settings_problems }}
    __zookeeper_given:
      method: "{{ __zookeeper_method }}"
      archive: "{{ __zookeeper_archive }}"
      checksum: "{{ zookeeper_archive_checksum | lambdafs.cluster._or_empty }}"
      extra_settings: "{{ zookeeper_extra_settings }}"
      fixed_settings: "{{ __zookeeper_fixed_settings }}"
      four_letter_words: "{{ zookeeper_four_letter_words }}"
  run_once: true

- name: Gather ZooKeeper server state
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __zookeeper_compares_config: true

- name: Determine the version of the distribution's ZooKeeper package
  ansible.builtin.include_tasks: package_lists.yml
  when: __zookeeper_package_unknown

- name: Check that the host can run ZooKeeper
  ansible.builtin.assert:
    that: __zookeeper_problems | length == 0
    fail_msg: "{{ __zookeeper_problems | join('\n') }}"
    quiet: true
  vars:
    __zookeeper_problems: "{{ _zookeeper_server | lambdafs.cluster._zookeeper_host_problems(__zookeeper_given) }}"
    __zookeeper_given:
      missing_packages: "{{ __zookeeper_missing_packages }}"
      preinstalled_home: "{{ zookeeper_preinstalled_home }}"
      heap_mb: "{{ zookeeper_heap_mb | int }}"
      jvm_options: "{{ zookeeper_jvm_options }}"
      log_dir: "{{ zookeeper_data_log_dir }}"
      stop_foreign_server: "{{ zookeeper_stop_foreign_server | bool }}"

- name: Check ZooKeeper's directories
  lambdafs.cluster._directories_check:
    directories: "{{ __zookeeper_owned + ([__zookeeper_archive_parent] if _zookeeper_server.method == 'archive' else []) }}"
    user: "{{ zookeeper_user }}"
    group: "{{ zookeeper_group }}"
  vars:
    __zookeeper_owned:
      - {setting: zookeeper_conf_dir, path: "{{ zookeeper_conf_dir }}", markers: [zoo.cfg.dynamic*]}
      - {setting: zookeeper_data_dir, path: "{{ zookeeper_data_dir }}", markers: [myid, version-2]}
      - {setting: zookeeper_data_log_dir, path: "{{ zookeeper_data_log_dir }}", markers: [myid, version-2]}
    __zookeeper_archive_parent: {setting: zookeeper_archive_dir, path: "{{ zookeeper_archive_dir }}", kind: parent}
  register: _zookeeper_directories
  when: __zookeeper_configure_steps.zoo_cfg or __zookeeper_configure_steps.units
