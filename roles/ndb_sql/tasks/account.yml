---
# The old password stays valid until every client has the new one; then the entry point discard_old_password removes it
- name: Set the password of the file system account, retaining the old one
  lambdafs.cluster._ndb_sql_password:
    login_socket: "{{ ndb_sql_socket }}"
    login_timeout: "{{ ndb_sql_start_timeout }}"
    name: "{{ ndb_sql_user }}"
    password: "{{ ndb_sql_password }}"
    salt: "{{ __ndb_sql_account_salt }}"
  register: __ndb_sql_password_update
  throttle: 1
  when: _ndb_sql_plan.serves and ndb_sql_password | length > 0

- name: Create or update the file system account
  ansible.mysql.mysql_user:
    login_unix_socket: "{{ ndb_sql_socket }}"
    config_file: "" # root's .my.cnf is for another server
    connect_timeout: "{{ ndb_sql_start_timeout }}"
    name: "{{ ndb_sql_user }}"
    host: "%"
    plugin: caching_sha2_password
    plugin_auth_string: "{{ ndb_sql_password }}"
    salt: "{{ __ndb_sql_account_salt }}"
    tls_requires: {SSL: null}
    priv: "{{ __ndb_sql_account_privileges }}"
    column_case_sensitive: true
  throttle: 1
  no_log: true
  when: _ndb_sql_plan.serves and ndb_sql_password | length > 0
