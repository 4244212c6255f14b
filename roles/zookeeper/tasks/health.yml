---
- name: Wait until every member is in sync
  ansible.builtin.import_tasks: wait.yml
  vars:
    _zookeeper_condition: synced
  run_once: true

- name: Check the metrics endpoint
  ansible.builtin.uri:
    url: "http://{{ __lambdafs_listen_address or '127.0.0.1' }}:{{ zookeeper_metrics_port }}/metrics"
    return_content: true
    use_proxy: false
  register: __zookeeper_metrics
  retries: 10
  delay: 1
  until: __zookeeper_metrics is succeeded and 'znode_count' in __zookeeper_metrics.content
  when: zookeeper_metrics | bool
