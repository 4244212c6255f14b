---
# Runs before nodes are restarted or upgraded: no data node may be missing, and neither topology nor schema may be changing
- name: Wait until every data node is connected
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    wait_for: connected
    node_ids: "{{ _ndb_common_nodes | selectattr('kind', '==', 'datanode') | map(attribute='id') }}"
    generations: true
    timeout: "{{ ndb_sql_verify_timeout }}"
  register: _ndb_sql_cluster
  failed_when: false # the next task reports a failure
  run_once: true

- name: Report why data nodes are not connected
  lambdafs.cluster._failed_wait:
    unit: "{{ item.unit }}"
    failure: "{{ _ndb_sql_cluster.msg }}"
  loop: "{{ _ndb_sql_cluster | lambdafs.cluster._ndb_suspects(_ndb_common_nodes, []) }}"
  delegate_to: "{{ item.host }}"
  run_once: true

- name: Check that every data node has a node group
  ansible.builtin.assert:
    that: _ndb_sql_cluster.newcomer_ids | length == 0
    fail_msg: >-
      data node {{ _ndb_sql_cluster.newcomer_ids | join(', ') }} has no node group yet, expected one: finish adding the nodes
      with site.yml --tags ndb first
    quiet: true
  run_once: true

- name: Query the schema lock
  lambdafs.cluster.ndb_schema_info:
    login_socket: "{{ ndb_sql_socket }}"
    database: "{{ item }}"
    deployments: "{{ ndb_sql_deployments }}"
    count_rows: false
  loop: "{{ _ndb_sql_databases }}"
  register: __ndb_sql_schemas
  run_once: true

- name: Check that no schema change is in progress
  ansible.builtin.assert:
    that: item.lock | length == 0
    fail_msg: >-
      {{ item.lock }} is changing the schema of {{ item.item }}, expected no schema change: wait for that run, or finish it
      with site.yml --tags ndb if it was interrupted
    quiet: true
  loop: "{{ __ndb_sql_schemas.results }}"
  loop_control:
    label: "{{ item.item }}"
  run_once: true
