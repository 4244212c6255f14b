---
- name: Ask the ensemble how it is
  lambdafs.cluster.zookeeper_info:
    servers: "{{ __zookeeper_questions }}"
    wait_for: synced
    must_serve: "{{ ansible_play_hosts }}"
    timeout: 0
  register: __zookeeper_live
  failed_when: false # what it lacks is the next file's work
  run_once: true

- name: Leave it at that where all servers are what they should be
  ansible.builtin.meta: end_role
  when: __zookeeper_steady

- name: Bring every server to what it should be
  ansible.builtin.include_tasks:
    file: bring.yml
    apply:
      tags: [zookeeper, service]
