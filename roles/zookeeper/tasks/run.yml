---
# The phases after preflight and install
- name: Configure ZooKeeper
  ansible.builtin.import_tasks: configure.yml
  tags: [zookeeper, configure]

- name: Start or restart ZooKeeper
  ansible.builtin.import_tasks: service.yml
  tags: [zookeeper, service]

- name: Check ZooKeeper health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [zookeeper, health]
  when: __zookeeper_steps.values() is any
  tags: [zookeeper, health]
