---
- name: Wait until the SQL nodes are connected to the cluster
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: connected
    node_ids: "{{ __ndb_sql_play_ids }}"
    timeout: "{{ ndb_sql_start_timeout }}"
  register: __ndb_sql_health_wait
  failed_when: false # the next task reports a failure
  run_once: true

- name: Report why SQL nodes are not connected
  lambdafs.cluster._failed_wait:
    unit: "{{ item.unit }}"
    failure: "{{ __ndb_sql_health_wait.msg }}"
  loop: "{{ __ndb_sql_health_wait | lambdafs.cluster._ndb_suspects(_ndb_common_nodes, __ndb_sql_play_ids) }}"
  delegate_to: "{{ item.host }}"
  run_once: true

- name: Check that the NDB storage engine is available
  ansible.mysql.mysql_query:
    login_unix_socket: "{{ ndb_sql_socket }}"
    config_file: "" # root's .my.cnf is for another server
    connect_timeout: "{{ ndb_sql_start_timeout }}"
    query: "{{ __ndb_sql_engine_query }}"
  register: __ndb_sql_engine
  check_mode: false
  failed_when: __ndb_sql_engine.query_result[0] | default([]) | map(attribute='SUPPORT') | difference(['YES', 'DEFAULT']) != []
    or __ndb_sql_engine.rowcount != [1]
  when: _ndb_sql_plan.serves
