---
# Creates node groups from started data nodes that have none, and redistributes every table across all node groups
- name: Create node groups for new data nodes and redistribute the tables
  lambdafs.cluster._ndb_node_groups:
    connectstring: "{{ _ndb_common_connectstring }}"
    replicas: "{{ ndb_common_replicas }}"
    login_socket: "{{ ndb_sql_socket }}"
  register: __ndb_sql_growth
  run_once: true
  tags: [ndb, service]

- name: Report tables and indexes that were not redistributed
  ansible.builtin.debug:
    msg: >-
      not on all node groups: {{ (__ndb_sql_growth.fixed_tables + __ndb_sql_growth.unmoved_indexes) | join(', ') }};
      recreate these tables or indexes to redistribute them
  run_once: true
  when: (__ndb_sql_growth.fixed_tables + __ndb_sql_growth.unmoved_indexes) | length > 0
  tags: [ndb, service]
