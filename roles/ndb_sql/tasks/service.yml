---
- name: Enable and start the SQL node
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    daemon_reload: true
    enabled: true
    state: started
  when:
    - inventory_hostname in __ndb_sql_steps.start
    - not ansible_check_mode or _ndb_sql_plan.service.loaded

- name: Wait for the newly started SQL nodes
  ansible.builtin.include_tasks: health.yml
  when: inventory_hostname in __ndb_sql_steps.start and not _ndb_sql_plan.service.running

- name: Query which data nodes are started
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
  register: __ndb_sql_data_nodes
  run_once: true
  when: __ndb_sql_steps.reconnect | length > 0

# After a restart of data nodes, an SQL node connects within seconds, unless it dials an address that has changed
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

- name: Check whether the SQL node has reconnected
  ansible.builtin.include_tasks: health.yml
  vars:
    __ndb_sql_may_be_disconnected: true
  when: inventory_hostname in __ndb_sql_steps.reconnect

- name: Restart SQL nodes that have changed settings or stay disconnected, one at a time
  ansible.builtin.include_tasks: restart.yml
  loop: "{{ __ndb_sql_steps.restart }}"
  loop_control:
    loop_var: __ndb_sql_restarted
