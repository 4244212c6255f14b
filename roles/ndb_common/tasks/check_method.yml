---
- name: Check that the host supports the installation method
  ansible.builtin.assert:
    that: __ndb_common_problems | length == 0
    fail_msg: "{{ __ndb_common_problems | join('\n') }}"
    quiet: true
  vars:
    __ndb_common_problems: >-
      {{ _ndb_common_server
         | lambdafs.cluster._ndb_method_problems(ndb_common_preinstalled_bin_dir, ndb_common_preinstalled_base_dir) }}
