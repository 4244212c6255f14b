---
# Both queries run before either fails, so that the error names every unhealthy node
- name: Wait until every data node is started
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: started
    node_ids: "{{ _ndb_common_nodes | selectattr('kind', '==', 'datanode') | map(attribute='id') }}"
    generations: true
    timeout: "{{ ndb_mgmd_verify_timeout }}"
  register: __ndb_mgmd_data_nodes
  failed_when: false # the check below names every node
  run_once: true
  tags: [ndb, health]

- name: Wait until management servers and SQL nodes are connected
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: connected
    node_ids: "{{ __ndb_mgmd_other_ids }}"
    timeout: "{{ 1 if __ndb_mgmd_data_nodes.msg is defined else ndb_mgmd_verify_timeout }}"
  register: __ndb_mgmd_others
  failed_when: false # the check below names every node
  run_once: true
  when: >-
    __ndb_mgmd_other_ids is not subset(__ndb_mgmd_data_nodes.nodes | default([]) | selectattr('connected') | map(attribute='id'))
  tags: [ndb, health]

- name: Report why NDB nodes are down
  lambdafs.cluster._failed_wait:
    unit: "{{ item.unit }}"
    failure: "{{ __ndb_mgmd_node_problems | join('; ') }}"
  loop: >-
    {{ __ndb_mgmd_data_nodes | lambdafs.cluster._ndb_suspects(_ndb_common_nodes, [])
       or __ndb_mgmd_others | lambdafs.cluster._ndb_suspects(_ndb_common_nodes, __ndb_mgmd_other_ids) }}
  delegate_to: "{{ item.host }}"
  run_once: true
  when: not ansible_check_mode
  tags: [ndb, health]

- name: Check that every NDB node is healthy
  ansible.builtin.assert:
    that: __ndb_mgmd_node_problems | length == 0
    fail_msg: "{{ __ndb_mgmd_node_problems | join('; ') }}: check the nodes' systemd units, or run the configure stage"
    quiet: true
  run_once: true
  when: not ansible_check_mode
  tags: [ndb, health]
