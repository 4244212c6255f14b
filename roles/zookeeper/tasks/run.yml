---
# The phases after preflight and install
- name: Query the ensemble status
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    wait_for: synced
    must_serve: "{{ ansible_play_hosts }}"
    timeout: 0
  register: _zookeeper_live
  failed_when: false # converge.yml repairs an ensemble that is not in sync
  run_once: true
  tags: [zookeeper, service]

- name: End the role if all servers are up to date
  ansible.builtin.meta: end_role
  when: __zookeeper_steps.values() is not any
  tags: [zookeeper, service]

# Otherwise it would run on without its files, or systemd would start it with the member list of its lost data
- name: Stop a ZooKeeper server that has lost its data
  ansible.builtin.systemd_service:
    name: zookeeper.service
    state: stopped
  no_log: true # the unit's status has its Java options
  when: inventory_hostname in __zookeeper_steps.stop_lost
  tags: [zookeeper, configure, service]

- name: Configure ZooKeeper if its files differ
  ansible.builtin.include_tasks:
    file: configure.yml
    apply:
      tags: [zookeeper, configure]
  when: inventory_hostname in __zookeeper_steps.configure
  tags: [zookeeper, configure]

- name: Start, add or restart servers as needed
  ansible.builtin.include_tasks:
    file: converge.yml
    apply:
      tags: [zookeeper, service]
  tags: [zookeeper, service]

- name: Check ZooKeeper health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [zookeeper, health]
  when: __zookeeper_steps.values() is any
  tags: [zookeeper, health]
