---
- name: Update the APT cache to find the ZooKeeper package
  ansible.builtin.apt:
    update_cache: true
    lock_timeout: 300
  register: __zookeeper_apt_update
  retries: 3
  delay: 10
  until: __zookeeper_apt_update is succeeded
  changed_when: false

- name: Check the host again with the version of the package
  lambdafs.cluster._host_plan:
    name: zookeeper
    check: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _zookeeper_plan
