---
- name: Check the settings and the host, and plan the ZooKeeper server
  ansible.builtin.import_tasks: plan.yml
  vars:
    __zookeeper_preflight: true

- name: Check the missing packages and the version of the distribution's ZooKeeper
  ansible.builtin.include_tasks: package_lists.yml
  when: _zookeeper_plan.packages | length > 0
