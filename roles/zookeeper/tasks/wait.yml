---
- name: Wait for the ensemble to reach the state {{ _zookeeper_condition }}
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    wait_for: "{{ _zookeeper_condition }}"
    must_serve: "{{ ansible_play_hosts }}"
    timeout: "{{ zookeeper_quorum_timeout }}"
  register: _zookeeper_live
  failed_when: false # the next task reports a failure

- name: Fail if the wait timed out
  ansible.builtin.import_tasks: failed_wait.yml
