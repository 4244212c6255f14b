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
  ansible.builtin.import_tasks: plan.yml
  vars:
    __zookeeper_preflight: true
