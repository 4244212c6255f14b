---
- name: Refresh the SQL node state after the changes
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [ndb, service]
  when: __ndb_sql_written is defined and __ndb_sql_written is changed

# A server that fails at every start counts as running most of the time
- name: Inspect the running SQL node
  when: _ndb_sql_service.running
  block:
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
  rescue:
    - name: Report why the running SQL node does not respond
      lambdafs.cluster._failed_wait:
        unit: ndb-sql
        failure: "{{ ansible_failed_result.msg }}"

- name: Start the SQL nodes that are not running
  ansible.builtin.include_tasks: start.yml
  when: inventory_hostname in __ndb_sql_steps.start

- name: Restart SQL nodes with changed settings, one at a time
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [ndb, service]
  loop: "{{ __ndb_sql_steps.restart }}"
  loop_control:
    loop_var: __ndb_sql_restarted

- name: Create or update the file system account
  ansible.builtin.import_tasks: account.yml
