---
- name: Gather the state of the data node's binary, unit and data
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: inspect.yml
  vars:
    ndb_common_programs: "{{ __ndb_datanode_programs }}"
    _ndb_common_units: "{{ __ndb_datanode_units }}"
    _ndb_common_files: "{{ __ndb_datanode_files }}"
    _ndb_common_data_node: "{{ __ndb_datanode_disk }}"
