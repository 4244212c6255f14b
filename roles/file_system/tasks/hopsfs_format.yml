---
- name: Format the file system unless it is already formatted
  lambdafs.cluster._hopsfs_format:
    hadoop_home: "{{ driver_vm_hadoop_home }}"
    conf_dir: "{{ driver_vm_conf_dir }}"
    database: "{{ driver_vm_database }}"
    reformat: "{{ file_system_confirm_format is truthy and not (_file_system_formatted | default(false)) }}"
    shared_with: "{{ __file_system_shared_with }}"
    environment: "{{ _driver_vm_plan.environment }}"
    ignored_errors: "{{ file_system_format_ignored_errors }}"
    login_ca: "{{ file_system_sql_ca or omit }}"
    log_dir: "{{ file_system_log_dir }}"
    timeout: "{{ file_system_format_timeout }}"
    lock_timeout: "{{ file_system_lock_timeout }}"
  register: __file_system_format
  failed_when:
    - __file_system_format is failed
    - not (__file_system_format.schema_outdated | default(false) and __file_system_may_update_schema)
