---
- name: Plan the SQL node
  lambdafs.cluster._host_plan:
    name: ndb_sql
    check: "{{ __ndb_sql_preflight | default(false) }}"
    files: "{{ __ndb_sql_files }}"
    inputs:
      upgrading: "{{ _ndb_common_upgrading }}"
      peer_plans: "{{ _ndb_common_plan_names }}"
      zookeeper_directories: "{{ _zookeeper_plan.directories | default([]) }}"
      data_node_plan: _ndb_datanode_plan
      my_cnf: "{{ __ndb_sql_my_cnf }}"
  register: _ndb_sql_plan
