---
# Runs on the control node; changes nothing
- name: Validate confirm_format and the basic test settings
  ansible.builtin.assert:
    that: __file_system_problems | length == 0
    fail_msg: "{{ __file_system_problems | join('\n') }}"
    quiet: true
  vars:
    __file_system_problems: >-
      {{ __lambdafs_blank_problems
         or file_system_confirm_format | lambdafs.cluster._or_empty | lambdafs.cluster._format_problems(
           lambdafs_cluster_name, lambdafs_ndb_database if __file_system_shares else '', file_system_basic_test_files | int) }}
  tags: [driver, preflight]
