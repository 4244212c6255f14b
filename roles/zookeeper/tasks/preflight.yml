---
- name: Check the settings and the host, and plan the ZooKeeper server
  lambdafs.cluster._host_plan:
    name: zookeeper
    check: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _zookeeper_plan

- name: Check the missing packages and the version of the distribution's ZooKeeper
  ansible.builtin.include_tasks: package_lists.yml
  when: _zookeeper_plan.packages | length > 0
