---
# Runs once, because all SQL nodes share the account
- name: Gather the SQL node state
  ansible.builtin.import_tasks: plan.yml

- name: Query the age and state of the file system account's password
  lambdafs.cluster._ndb_sql_password:
    login_socket: "{{ ndb_sql_socket }}"
    login_timeout: "{{ ndb_sql_start_timeout }}"
    name: "{{ ndb_sql_user }}"
    password: "{{ ndb_sql_password }}"
    salt: "{{ __ndb_sql_account_salt }}"
  check_mode: true
  diff: false
  register: _ndb_sql_account
  changed_when: false # in check mode it only compares
  run_once: true
