---
- name: Check the settings and the host, and plan the ZooKeeper server
  ansible.builtin.import_tasks: plan.yml
  vars:
    __zookeeper_preflight: true

- name: Check a host that lacks packages or data
  ansible.builtin.include_tasks: new_host.yml
  when: _zookeeper_plan.packages | length > 0 or _zookeeper_plan.server.data.blank
