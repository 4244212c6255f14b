---
# After the preflight of ndb_common
- name: Validate the SQL node settings, and check that no unmanaged MySQL server is running
  ansible.builtin.assert:
    that: __ndb_sql_problems | length == 0
    fail_msg: "{{ __ndb_sql_problems | join('\n') }}"
    quiet: true
  vars:
    __ndb_sql_problems: >-
      {{ ndb_sql_socket
         | lambdafs.cluster._ndb_sql_problems(ndb_sql_extra_settings, __ndb_sql_fixed_settings, __ndb_sql_tls_settings)
         + [_ndb_common_server.processes | lambdafs.cluster.ndb_foreign_server('ndb-sql.service', ndb_sql_port)] | select }}

- name: Check the directories of the SQL node
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: directories.yml
  vars:
    _ndb_common_directories:
      - {setting: ndb_sql_conf_dir, path: "{{ ndb_sql_conf_dir }}", kind: configuration, markers: [init.sql]}
      - {setting: ndb_sql_data_dir, path: "{{ ndb_sql_data_dir }}", kind: new, markers: [mysql.ibd]}
      - {setting: ndb_sql_socket, path: "{{ ndb_sql_socket | dirname }}", kind: runtime}
