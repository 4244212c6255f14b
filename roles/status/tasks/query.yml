---
# Runs on every VM, and on the control node for OpenWhisk
- name: Warn about file systems that are full or almost full
  lambdafs.cluster._vm_check:
    fail: false
  register: __status_vm_check
  when: >-
    inventory_hostname != 'localhost'
    and group_names | map('regex_replace', '_.*', '') | intersect(ansible_skip_tags) | length == 0

- name: Query the tier of this host
  ansible.builtin.include_tasks: "{{ __status_tier }}.yml"
  vars:
    __status_tiers:
      zookeeper: "{{ 'zookeeper' in group_names }}"
      ndb: "{{ 'ndb_mgmd' in group_names or 'ndb_sql' in group_names }}"
      build: "{{ group_names | select('match', '(driver|client|namenode)_(lambdafs|hopsfs)$') | length > 0 }}"
      openwhisk: "{{ inventory_hostname == 'localhost' and lambdafs_eks | bool }}"
  loop: "{{ __status_tiers | dict2items | selectattr('value') | map(attribute='key') | difference(ansible_skip_tags) }}"
  loop_control:
    loop_var: __status_tier
