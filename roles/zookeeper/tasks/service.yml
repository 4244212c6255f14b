---
- name: Query the ensemble status
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    wait_for: synced
    must_serve: "{{ ansible_play_hosts }}"
    timeout: 0
  register: _zookeeper_live
  failed_when: false # converge.yml repairs an ensemble that is not in sync
  run_once: true

- name: End the role if all servers are up to date
  ansible.builtin.meta: end_role
  when: __zookeeper_steps.values() is not any

- name: Start, add or restart servers as needed
  ansible.builtin.include_tasks:
    file: converge.yml
    apply:
      tags: [zookeeper, service]
