---
- name: Wait for the data nodes to start
  lambdafs.cluster._ndb_start_wait:
    connectstring: "{{ _ndb_common_connectstring }}"
    node_ids: "{{ _ndb_datanode_awaited_ids }}"
    timeout: "{{ ndb_datanode_start_timeout }}"
    data_mib: "{{ _ndb_datanode_plan.server.memory_mb | default(0) }}"
  register: _ndb_datanode_cluster
  failed_when: false # the next task reports a failure
  run_once: true

- name: Report why data nodes have not started
  lambdafs.cluster._failed_wait:
    unit: "{{ item.unit }}"
    failure: "{{ _ndb_datanode_cluster.msg }}"
  loop: "{{ _ndb_datanode_cluster | lambdafs.cluster._ndb_suspects(_ndb_common_nodes, _ndb_datanode_awaited_ids) }}"
  delegate_to: "{{ item.host }}"
  run_once: true
