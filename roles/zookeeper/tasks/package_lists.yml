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
  ansible.builtin.import_tasks: plan.yml
  vars:
    __zookeeper_preflight: true
