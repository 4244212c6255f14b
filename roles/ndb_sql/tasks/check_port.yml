---
# After the preflight of ndb_common
- name: Check that no unmanaged MySQL server is running
  ansible.builtin.assert:
    that: __ndb_sql_foreign | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __ndb_sql_foreign }}"
    quiet: true
  vars:
    __ndb_sql_foreign: >-
      {{ _ndb_common_server.processes | lambdafs.cluster.ndb_foreign_server('ndb-sql.service', ndb_sql_port) }}
