---
- name: Wait until every member is in sync
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    wait_for: synced
    timeout: "{{ zookeeper_quorum_timeout }}"
  register: _zookeeper_live
  failed_when: false # the next task reports a failure
  run_once: true
  tags: [zookeeper, health]

- name: Fail if the wait timed out
  ansible.builtin.import_tasks: failed_wait.yml
  run_once: true
  tags: [zookeeper, health]

- name: Find missing znodes
  lambdafs.cluster.zookeeper_tree:
    hosts: "{{ __zookeeper_tree_server.host }}:{{ zookeeper_client_port }}"
    count: "{{ zookeeper_deployments }}"
    prefix: "{{ zookeeper_tree_prefix }}"
  check_mode: true
  diff: false
  register: __zookeeper_tree
  failed_when: __zookeeper_tree.created is not defined
  changed_when: false
  delegate_to: "{{ __zookeeper_tree_server.name }}"
  run_once: true
  when: _zookeeper_live.quorum
  tags: [zookeeper, health]

- name: Check that the members match the inventory and no znode is missing
  ansible.builtin.assert:
    that: __zookeeper_problems | length == 0
    fail_msg: "{{ __zookeeper_problems | join('\n') }}"
    quiet: true
  vars:
    __zookeeper_problems: >-
      {{ _zookeeper_live
         | lambdafs.cluster._zookeeper_ensemble_problems(__zookeeper_servers | map(attribute='id'), __zookeeper_tree) }}
  run_once: true
  when: not ansible_check_mode
  tags: [zookeeper, health]

- name: Set the zookeeper_status fact
  ansible.builtin.set_fact:
    zookeeper_status: "{{ __zookeeper_status }}"
  vars:
    __zookeeper_status:
      leader: "{{ _zookeeper_live.leader }}"
      quorum: "{{ _zookeeper_live.quorum }}"
      servers: "{{ _zookeeper_live.servers }}"
      members: "{{ _zookeeper_live.members }}"
      deployments: "{{ zookeeper_deployments }}"
      znodes_wanted: "{{ __zookeeper_tree.wanted | default(0) }}"
      znodes_missing: "{{ __zookeeper_tree.created | default([]) }}"
  run_once: true
  tags: [zookeeper, health]
