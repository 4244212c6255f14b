---
# The phases after preflight and install
- name: Configure ZooKeeper if its files differ
  ansible.builtin.include_tasks:
    file: configure.yml
    apply:
      tags: [zookeeper, configure]
  when: __zookeeper_configure_steps.values() is any
  tags: [zookeeper, configure]

- name: Start or restart ZooKeeper
  tags: [zookeeper, service]
  block:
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
      ansible.builtin.include_tasks: converge.yml

- name: Check ZooKeeper health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [zookeeper, health]
  when: __zookeeper_steps.values() is any
  tags: [zookeeper, health]
