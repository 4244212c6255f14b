---
- name: Count the entries in the λFS root directory
  lambdafs.cluster._hopsfs_namespace_info:
    login_host: "{{ __file_system_facts.ndb_sql_host }}"
    login_port: "{{ file_system_ndb_sql_port }}"
    login_user: "{{ lambdafs_ndb_user }}"
    login_password: "{{ __lambdafs_ndb_password }}"
    login_ca: "{{ file_system_sql_ca or omit }}"
    database: "{{ driver_vm_database }}"
  register: __file_system_namespace

- name: Check that the λFS root directory is empty for the basic test
  ansible.builtin.assert:
    that: __file_system_namespace.entries == 0
    fail_msg: >-
      the λFS root directory contains {{ __file_system_namespace.entries }} entries, expected none for the basic test:
      move them elsewhere, or set file_system_basic_test to auto or never; nothing was deleted
    quiet: true
  when: file_system_basic_test == 'always'

- name: Report that the basic test is skipped
  ansible.builtin.debug:
    msg: >-
      basic test skipped: the λFS root directory contains {{ __file_system_namespace.entries }} entries, and the test
      needs an empty one
  when: __file_system_namespace.entries > 0

- name: Run the λFS basic test
  lambdafs.cluster._hopsfs_basic_test:
    jar: "{{ driver_vm_basic_test_jar }}"
    hadoop_home: "{{ driver_vm_hadoop_home }}"
    conf_dir: "{{ driver_vm_conf_dir }}"
    private_config: "{{ file_system_basic_test_config | lambdafs.cluster._or_empty if __file_system_has_private_home else omit }}"
    java: "{{ driver_vm_java_home }}/bin/java"
    files: "{{ file_system_basic_test_files }}"
    environment: "{{ _driver_vm_plan.environment }}"
    log_dir: "{{ file_system_log_dir }}"
    timeout: "{{ file_system_basic_test_timeout }}"
  register: __file_system_basic_test
  when: __file_system_namespace.entries == 0

- name: Report the result of the basic test
  ansible.builtin.debug:
    msg: "[SUCCESS] basic test of λFS: {{ __file_system_basic_test.successes }} checks, log {{ __file_system_basic_test.log }}"
  when: __file_system_namespace.entries == 0
