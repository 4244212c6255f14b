---
- name: Wait for the ensemble to reach the state {{ _zookeeper_condition }}
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    wait_for: "{{ _zookeeper_condition }}"
    must_serve: "{{ ansible_play_hosts }}"
    timeout: "{{ zookeeper_quorum_timeout }}"
  register: _zookeeper_live
  # The next task reports a failure, but a crashed module leaves no message
  failed_when: _zookeeper_live is failed and _zookeeper_live.msg is not defined

- name: Fail if the wait timed out
  ansible.builtin.import_tasks: failed_wait.yml
