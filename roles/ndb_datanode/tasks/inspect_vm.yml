---
- name: Plan the data node
  lambdafs.cluster._host_plan:
    name: ndb_datanode
    check: "{{ __ndb_datanode_preflight | default(false) }}"
    files: "{{ __ndb_datanode_files }}"
    inputs:
      upgrading: "{{ _ndb_common_upgrading }}"
      peer_plans: "{{ _ndb_common_plan_names }}"
      zookeeper_directories: "{{ _zookeeper_plan.directories | default([]) }}"
      data_node_plan: _ndb_datanode_plan
  register: _ndb_datanode_plan
