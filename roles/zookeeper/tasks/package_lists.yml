---
- name: Refresh the package lists, which do not know ZooKeeper
  ansible.builtin.apt:
    update_cache: true
    lock_timeout: 300
  register: __zookeeper_lists
  retries: 3
  delay: 10
  until: __zookeeper_lists is succeeded
  changed_when: false

- name: Look at the version that they offer
  ansible.builtin.import_tasks: look.yml
