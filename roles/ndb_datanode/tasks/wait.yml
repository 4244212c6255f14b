---
- name: Wait for the data nodes to start
  lambdafs.cluster.ndb_start_wait:
    connectstring: "{{ _ndb_common_connectstring }}"
    node_ids: "{{ _ndb_datanode_awaited_ids }}"
    timeout: "{{ ndb_datanode_start_timeout }}"
    data_mib: "{{ _ndb_common_server.memory_mb | default(0) }}"
  register: _ndb_datanode_cluster
  run_once: true
