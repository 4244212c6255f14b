---
- name: Gather the state of the management server's binary and units
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: inspect.yml
  vars:
    ndb_common_programs: [ndb_mgmd]
    _ndb_common_units: "{{ __ndb_mgmd_units }}"
    _ndb_common_files: "{{ __ndb_mgmd_files }}"
