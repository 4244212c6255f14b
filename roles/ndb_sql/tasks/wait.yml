---
- name: Wait until the SQL node is connected to the cluster
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: connected
    node_ids: ["{{ __ndb_sql_id }}"]
    timeout: "{{ ndb_sql_start_timeout }}"
  register: __ndb_sql_connection_wait
  failed_when: false # the next task reports a failure

- name: Report why the SQL node is not connected
  lambdafs.cluster._failed_wait:
    unit: ndb-sql
    failure: "{{ __ndb_sql_connection_wait.msg }}"
  when: __ndb_sql_connection_wait.msg is defined

# mysqld joins the cluster and opens its port before it rejects an unknown option
- name: Wait for the SQL node to finish starting
  ansible.builtin.include_tasks: query.yml
  when: not ansible_check_mode
