---
# On the control node; needs no VM
- name: Find the newest backup
  lambdafs.cluster.backup_info:
    store: "{{ __backup_own_store }}"
  register: __backup_listed
  failed_when: false # the next task reports a store that cannot be read

- name: Report the age of the newest backup
  ansible.builtin.debug:
    msg: "{{ __backup_listed.newest | default('The backups could not be listed: ' ~ __backup_listed.msg | default('')) }}"
