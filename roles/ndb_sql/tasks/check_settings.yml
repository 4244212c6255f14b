---
- name: Validate the SQL node settings
  ansible.builtin.assert:
    that: __ndb_sql_failed_checks | length == 0
    fail_msg: "{{ __ndb_sql_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __ndb_sql_failed_checks: "{{ __ndb_sql_checks | rejectattr('ok') | map(attribute='message') }}"
    __ndb_sql_checks:
      - ok: "{{ __ndb_sql_reserved_settings | length == 0 }}"
        message: >-
          ndb_sql_extra_settings holds {{ __ndb_sql_reserved_settings | join(', ') }},
          expected none of these: the role derives them from the inventory and its own settings
      - ok: "{{ ndb_sql_socket is match('/run/[^/]+/[^/]+$') and ndb_sql_socket | dirname != '/run/ndb-sql' }}"
        message: "ndb_sql_socket is {{ ndb_sql_socket }}, expected /run/DIRECTORY/FILE with a directory other than ndb-sql"
      - ok: "{{ __ndb_sql_tls_settings | length in [0, 3] }}"
        message: >-
          {{ __ndb_sql_tls_settings | length }} of ndb_sql_tls_ca, ndb_sql_tls_certificate and ndb_sql_tls_key are set,
          expected all three or none
  run_once: true
