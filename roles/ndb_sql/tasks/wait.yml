---
- name: Wait until the SQL node is connected to the cluster
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: connected
    node_ids: ["{{ __ndb_sql_id }}"]
    timeout: "{{ ndb_sql_start_timeout }}"
  register: __ndb_sql_connection_wait
  failed_when: false # the next task reports it

- name: Report why the SQL node is not connected
  lambdafs.cluster._failed_wait:
    unit: ndb-sql
    failure: "{{ __ndb_sql_connection_wait.msg }}"
  when: __ndb_sql_connection_wait.msg is defined

# mysqld joins the cluster and opens its port before it rejects an unknown option
- name: Wait for the SQL node to finish starting
  when: not ansible_check_mode
  block:
    - name: Wait until the SQL node responds to a query
      action: "{{ 'mysql_query' | lambdafs.cluster._mysql_module }}"
      args:
        login_unix_socket: "{{ ndb_sql_socket }}"
        connect_timeout: "{{ ndb_sql_start_timeout }}"
        query: SELECT 1
      register: __ndb_sql_query_wait
      retries: "{{ ndb_sql_start_timeout | int // 2 }}"
      delay: 2
      until: __ndb_sql_query_wait is succeeded
  rescue:
    - name: Report why the started SQL node does not respond
      lambdafs.cluster._failed_wait:
        unit: ndb-sql
        failure: "{{ ansible_failed_result.msg }}"
