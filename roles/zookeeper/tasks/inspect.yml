---
# Used by other roles. Unlike plan.yml, this renders no files, so an invalid setting that only they use does not fail it
- name: Inspect the ZooKeeper server without its files
  lambdafs.cluster._host_plan:
    name: zookeeper
    render: false
    files: "{{ __zookeeper_files }}"
  register: _zookeeper_plan
