---
- name: Wait until the SQL node is connected to the cluster
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: connected
    node_ids: ["{{ __ndb_sql_id }}"]
    timeout: "{{ ndb_sql_start_timeout }}"

- name: Wait until the SQL node listens on its port
  ansible.builtin.wait_for:
    host: 127.0.0.1
    port: "{{ ndb_sql_port }}"
    timeout: "{{ ndb_sql_start_timeout }}"
  when: not ansible_check_mode
