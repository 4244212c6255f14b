---
- name: Gather the state of the SQL node's binary and unit
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: inspect.yml
  vars:
    ndb_common_programs: "{{ __ndb_sql_programs }}"
    _ndb_common_units:
      ndb-sql.service: ["{{ __ndb_sql_my_cnf }}", "{{ __ndb_sql_init_file }}", "{{ __ndb_sql_unit }}"]
    _ndb_common_files: "{{ __ndb_sql_files }}"
