---
- name: Wait until the SQL node responds
  block:
    - name: Query the NDB engine status and the numbers of known and connected data nodes
      ansible.mysql.mysql_query:
        login_unix_socket: "{{ ndb_sql_socket }}"
        config_file: "" # root's .my.cnf is for another server
        connect_timeout: "{{ ndb_sql_start_timeout }}"
        query:
          - "{{ __ndb_sql_engine_query }}"
          - SHOW GLOBAL STATUS WHERE Variable_name IN ('Ndb_number_of_data_nodes', 'Ndb_number_of_ready_data_nodes')
      vars:
        ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
      register: __ndb_sql_running
      check_mode: false
      # The module waits forever for a server that accepts the connection and hangs. A timeout is not retried
      timeout: "{{ ndb_sql_start_timeout }}"
      retries: "{{ ndb_sql_start_timeout | int // 2 }}"
      delay: 2
      until: __ndb_sql_running is succeeded
      any_errors_fatal: false # otherwise, the healthy hosts would enter the rescue section too
  rescue:
    - name: Report why the SQL node does not respond
      lambdafs.cluster._failed_wait:
        unit: ndb-sql
        failure: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"
