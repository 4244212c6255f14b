---
# For other roles. Unlike plan.yml, it works with a mistake in a setting that only the files need
- name: Inspect the ZooKeeper server without its files
  lambdafs.cluster._host_plan:
    name: zookeeper
    render: false
    files: "{{ __zookeeper_files }}"
  register: _zookeeper_plan
