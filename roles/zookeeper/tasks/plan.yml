---
- name: Plan the ZooKeeper server
  lambdafs.cluster._host_plan:
    name: zookeeper
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _zookeeper_plan
