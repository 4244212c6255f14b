---
# Runs on the first driver of each system, after driver_vm configured it
- name: Locate Hadoop and Java
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: inspect.yml
    public: true
  tags: [driver, configure]

- name: Check that confirm_format matches the cluster name
  ansible.builtin.assert:
    that: __file_system_problems | length == 0
    fail_msg: "{{ __file_system_problems | join('\n') }}"
    quiet: true
  vars:
    __file_system_problems: >-
      {{ file_system_confirm_format | lambdafs.cluster._or_empty | lambdafs.cluster._format_problems(lambdafs_cluster_name) }}
  tags: [driver, configure]

- name: Format the file system unless it is already formatted
  ansible.builtin.import_tasks: hopsfs_format.yml
  vars:
    __file_system_may_update_schema: "{{ __lambdafs_ndb_sql_hosts | length > 0 }}"
  when: __file_system_is_first
  tags: [driver, configure]

- name: Finish the format
  ansible.builtin.include_tasks:
    file: finish_format.yml
    apply:
      tags: [driver, configure]
  when: __file_system_format is changed or __file_system_format.schema_outdated | default(false)
  tags: [driver, configure]

- name: Configure the λFS basic test
  ansible.builtin.include_tasks:
    file: basic_test_config.yml
    apply:
      tags: [driver, configure]
  when:
    - driver_vm_system == 'lambdafs' and __file_system_is_first
    - file_system_basic_test != 'never' and file_system_basic_test_config is truthy
    - file_system_basic_test_config != driver_vm_conf_dir ~ '/hdfs-site.xml'
    - not __file_system_has_private_home
  tags: [driver, configure]
