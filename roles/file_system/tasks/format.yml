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
    that: file_system_confirm_format in ['', lambdafs_cluster_name]
    fail_msg: >-
      confirm_format is '{{ file_system_confirm_format }}', expected the cluster's name {{ lambdafs_cluster_name }}: correct
      it, or remove it; nothing was formatted
    quiet: true
  tags: [driver, configure]

- name: Format the file system unless it is already formatted
  ansible.builtin.import_tasks: hopsfs_format.yml
  vars:
    __file_system_may_update_schema: "{{ __lambdafs_ndb_sql_hosts | length > 0 }}"
  when: __file_system_is_first
  tags: [driver, configure]

- name: Update the schema of an earlier release, then format
  ansible.builtin.include_tasks:
    file: format_outdated.yml
    apply:
      tags: [driver, configure]
  when: __file_system_format.schema_outdated | default(false)
  tags: [driver, configure]

# A confirmation is valid for one format, even if these tasks run again in the same run
- name: Record that this run formatted the file system
  ansible.builtin.set_fact:
    _file_system_formatted: true
  when: __file_system_is_first and __file_system_format is changed
  tags: [driver, configure]

- name: Configure the λFS basic test
  ansible.builtin.include_tasks:
    file: basic_test_config.yml
    apply:
      tags: [driver, configure]
  when:
    - driver_vm_system == 'lambdafs' and __file_system_is_first
    - file_system_basic_test != 'never' and file_system_basic_test_config | length > 0
    - file_system_basic_test_config != driver_vm_conf_dir ~ '/hdfs-site.xml'
  tags: [driver, configure]
