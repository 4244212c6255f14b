---
- name: Plan the ZooKeeper server
  lambdafs.cluster._host_plan:
    name: zookeeper
    check: "{{ __zookeeper_preflight | default(false) }}"
    files: "{{ __zookeeper_files }}"
    inputs:
      zoo_cfg: "{{ __zookeeper_zoo_cfg }}"
  register: _zookeeper_plan
