---
- name: Plan the ZooKeeper server
  lambdafs.cluster._host_plan:
    name: zookeeper
  register: _zookeeper_plan
