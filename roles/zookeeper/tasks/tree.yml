---
# Runs once, on a server of the ensemble
- name: Wait for a quorum
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [zookeeper, configure]
      run_once: true
  vars:
    _zookeeper_condition: quorum
  run_once: true
  when: __zookeeper_steps.values() is any
  tags: [zookeeper, configure]

- name: Create the znodes of the NameNode deployments
  lambdafs.cluster.zookeeper_tree:
    hosts: "{{ __zookeeper_tree_server.host }}:{{ zookeeper_client_port }}"
    count: "{{ zookeeper_deployments }}"
    prefix: "{{ zookeeper_tree_prefix }}"
    prune: "{{ zookeeper_tree_prune }}"
  delegate_to: "{{ __zookeeper_tree_server.name }}"
  run_once: true
  when: _zookeeper_live.quorum
  tags: [zookeeper, configure]
