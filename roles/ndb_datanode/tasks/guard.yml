---
- name: Record that the data directory was inspected
  lambdafs.cluster._guard:
    name: data directory
    state: passed

- name: Require that every node that may hold the only copy of data was inspected
  lambdafs.cluster._guard:
    name: data directory
    state: required
    hosts: "{{ __ndb_datanode_tier.deciding_hosts }}"
    action: start data nodes that have no data
  run_once: true

# Starting without the data would create an empty cluster that looks healthy
- name: Check that no node group has lost its data
  ansible.builtin.assert:
    that: >-
      __ndb_datanode_tier.lost_groups | length == 0
      or (ndb_datanode_confirm_first_start == lambdafs_cluster_name and __ndb_datanode_tier.all_lost)
    fail_msg: >-
      {{ __ndb_datanode_tier.lost_directories | join(', ') }} missing or empty, expected the data of a cluster that has been
      started before: {{ 'all' if __ndb_datanode_tier.all_lost else 'the' }} data of
      {{ __ndb_datanode_tier.lost_groups | length }} node group(s) is gone. Restore one directory of each
      group{{ ', or set ndb_datanode_confirm_first_start=' ~ lambdafs_cluster_name ~ ' to start with an empty cluster'
      if __ndb_datanode_tier.all_lost else '' }}
    quiet: true
  run_once: true
