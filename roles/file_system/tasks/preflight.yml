---
# Runs on the control node; changes nothing
- name: Validate confirm_format and the basic test settings
  ansible.builtin.assert:
    that: __file_system_failed_checks | length == 0
    fail_msg: "{{ __file_system_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __file_system_failed_checks: "{{ __file_system_checks | rejectattr('ok') | map(attribute='message') }}"
    __file_system_checks:
      - ok: "{{ file_system_confirm_format in ['', lambdafs_cluster_name] }}"
        message: >-
          confirm_format is '{{ file_system_confirm_format }}', expected the cluster's name {{ lambdafs_cluster_name }}: correct
          it, or remove it; nothing was changed
      - ok: "{{ file_system_confirm_format | length == 0 or not __file_system_shares }}"
        message: >-
          confirm_format is set and λFS and HopsFS share database {{ lambdafs_ndb_database }}, expected separate databases
          for reformatting: remove confirm_format, or set lambdafs_hopsfs_database to another name; nothing was changed
      - ok: "{{ file_system_basic_test_files | int in range(1, 101) }}"
        message: >-
          file_system_basic_test_files is {{ file_system_basic_test_files }}, expected 1 to 100: correct it
  tags: [driver, preflight]
