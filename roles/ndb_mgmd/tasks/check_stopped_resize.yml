---
# Needs no connection. _ndb_mgmd_vm has memory_mib of the new instance type
- name: Check that the saved configuration fits the new instance type
  ansible.builtin.assert:
    that: __ndb_mgmd_problems | length == 0
    fail_msg: "{{ __ndb_mgmd_problems | join('; ') }}"
    quiet: true
  vars:
    __ndb_mgmd_problems: "{{ __ndb_mgmd_saved_config | lambdafs.cluster._stopped_resize_problems(_ndb_mgmd_vm.memory_mib) }}"
