---
- name: Update the APT cache to find the Java package
  ansible.builtin.apt:
    update_cache: true
    lock_timeout: 300
  register: __driver_vm_apt_update
  retries: 3
  delay: 10
  until: __driver_vm_apt_update is succeeded
  changed_when: false

- name: Check whether APT offers the Java package
  ansible.builtin.import_tasks: inspect_vm.yml
