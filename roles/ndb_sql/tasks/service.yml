---
- name: Refresh the SQL node state after the changes
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [ndb, service]
  when: __ndb_sql_written is defined and __ndb_sql_written is changed

# An SQL node learns of new data nodes only when it starts
- name: Query the NDB engine status and the number of known data nodes
  action: "{{ 'mysql_query' | lambdafs.cluster._mysql_module }}"
  args:
    login_unix_socket: "{{ ndb_sql_socket }}"
    connect_timeout: "{{ ndb_sql_start_timeout }}"
    query:
      - "{{ __ndb_sql_engine_query }}"
      - SHOW GLOBAL STATUS LIKE 'Ndb_number_of_data_nodes'
  register: __ndb_sql_running
  check_mode: false
  retries: "{{ ndb_sql_start_timeout | int // 2 }}"
  delay: 2
  until: __ndb_sql_running is succeeded
  when: _ndb_sql_service.running

- name: Record whether the SQL node needs a restart
  ansible.builtin.set_fact:
    __ndb_sql_restart_pending: "{{ _ndb_sql_service.restart_reasons | length > 0 or __ndb_sql_unknown_data_nodes | int > 0 }}"

- name: Start or restart the SQL nodes as needed
  ansible.builtin.include_tasks: converge.yml
  when: not __ndb_sql_steady

- name: Create or update the file system account
  ansible.builtin.import_tasks: account.yml
