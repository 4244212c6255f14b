---
# After a restart of data nodes, an SQL node connects within seconds, unless it dials an address that has changed
- name: Query which data nodes are started
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
  register: __ndb_sql_data_nodes
  run_once: true

- name: Wait for the SQL node to connect to the started data nodes
  ansible.mysql.mysql_query:
    login_unix_socket: "{{ ndb_sql_socket }}"
    config_file: "" # root's .my.cnf is for another server
    connect_timeout: "{{ ndb_sql_start_timeout }}"
    query: >-
      SHOW GLOBAL STATUS WHERE Variable_name = 'Ndb_number_of_ready_data_nodes' AND Value >= {{ __ndb_sql_tier.started }}
  register: __ndb_sql_reconnection
  check_mode: false
  timeout: "{{ ndb_sql_start_timeout }}"
  retries: 10
  delay: 2
  # The last attempt does not fail, because the next task's result decides whether the SQL node is restarted
  until: __ndb_sql_reconnection.rowcount | default([]) == [1] or __ndb_sql_reconnection.attempts >= 10
  when: inventory_hostname in __ndb_sql_steps.reconnect

- name: Inspect the running SQL node again
  ansible.builtin.include_tasks: query.yml
  when: _ndb_sql_plan.service.running
