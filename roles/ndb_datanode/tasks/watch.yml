---
# Watches the nodes in __ndb_datanode_watched_ids while they join a running cluster
- name: Wait until the data node has started or keeps failing
  lambdafs.cluster._ndb_start_wait:
    connectstring: "{{ _ndb_common_connectstring }}"
    node_ids: ["{{ _ndb_datanode_plan.id }}"]
    timeout: "{{ ndb_datanode_start_timeout }}"
    data_mib: "{{ _ndb_datanode_plan.server.memory_mb | default(0) }}"
    unit: ndb-datanode.service
  register: __ndb_datanode_start
  failed_when: false # failed_start.yml reports a failure
  when: _ndb_datanode_plan.id in __ndb_datanode_watched_ids and not ansible_check_mode

- name: Handle data nodes that cannot start
  ansible.builtin.include_tasks: failed_start.yml
  when: __ndb_datanode_unstarted | length > 0
