---
- name: Restart data nodes, one per node group at a time
  ansible.builtin.include_tasks:
    file: restart_round.yml
    apply:
      tags: [ndb, service]
  loop: "{{ _ndb_datanode_steps.restart | lambdafs.cluster._restart_rounds(_ndb_datanode_cluster.node_groups) }}"
  loop_control:
    loop_var: __ndb_datanode_round
    label: "{{ __ndb_datanode_round | join(', ') }}"
