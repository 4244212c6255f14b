---
# An SQL node is healthy if it is connected to the cluster and answers queries. A caller that repairs a missing connection sets
# __ndb_sql_may_be_disconnected, and finds the numbers of data nodes in __ndb_sql_running
- name: Check that the SQL node is connected and responds
  block:
    - name: Wait until the SQL node is connected to the cluster
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ _ndb_common_connectstring }}"
        wait_for: connected
        node_ids: ["{{ __ndb_sql_id }}"]
        timeout: "{{ ndb_sql_start_timeout }}"
      when: not __ndb_sql_may_be_disconnected | default(false)
      any_errors_fatal: false # otherwise, the healthy hosts would enter the rescue section too

    # mysqld joins the cluster and opens its port before it rejects an unknown option
    - name: Query the numbers of known and connected data nodes
      ansible.mysql.mysql_query:
        login_unix_socket: "{{ ndb_sql_socket }}"
        config_file: "" # root's .my.cnf is for another server
        connect_timeout: "{{ ndb_sql_start_timeout }}"
        query: SHOW GLOBAL STATUS WHERE Variable_name IN ('Ndb_number_of_data_nodes', 'Ndb_number_of_ready_data_nodes')
      vars:
        ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
      register: __ndb_sql_running
      check_mode: false
      # The module waits forever for a server that accepts the connection and hangs. A timeout is not retried
      timeout: "{{ ndb_sql_start_timeout }}"
      retries: "{{ ndb_sql_start_timeout | int // 2 }}"
      delay: 2
      until: __ndb_sql_running is succeeded
      when: _ndb_sql_plan.serves | default(not ansible_check_mode)
      any_errors_fatal: false
  rescue:
    - name: Report why the SQL node is not healthy
      lambdafs.cluster._failed_wait:
        unit: ndb-sql
        failure: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"
