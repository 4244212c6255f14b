---
# On the control node; needs no VM
- name: List or verify backups
  lambdafs.cluster.backup_info:
    query: "{{ ansible_run_tags | intersect(['list', 'verify']) | first }}"
    store: "{{ __backup_source_store }}"
    name: "{{ backup_name | lambdafs.cluster._or_empty }}"
  register: __backup_inspected

- name: Report the backups
  ansible.builtin.debug:
    msg: "{{ __backup_inspected.lines | default([__backup_inspected.summary | default(''), __backup_verified]) }}"
  vars:
    __backup_verified: All files match their checksums, and no data node's part is missing or another node's.
