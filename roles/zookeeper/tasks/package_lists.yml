---
- name: Check that APT can install the packages for ZooKeeper
  lambdafs.cluster._apt_packages:
    packages: "{{ _zookeeper_plan.packages }}"
    state: installable
  register: __zookeeper_installable
  retries: 1
  delay: 10
  until: __zookeeper_installable is succeeded

- name: Check the host again with the version of the package
  lambdafs.cluster._host_plan:
    name: zookeeper
    check: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _zookeeper_plan
