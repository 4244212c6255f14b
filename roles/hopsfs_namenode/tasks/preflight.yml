---
- name: Validate the NameNode settings
  ansible.builtin.assert:
    that: __hopsfs_namenode_problems | length == 0
    fail_msg: "{{ __hopsfs_namenode_problems | join('\n') }}"
    quiet: true
  vars:
    __hopsfs_namenode_problems: >-
      {{ inventory_hostname | lambdafs.cluster._hopsfs_namenode_problems(hopsfs_namenode_hosts, hopsfs_namenode_ndb_sql_hosts) }}

- name: Check that Hadoop and Java can be installed
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: preflight.yml
  vars:
    driver_vm_namenode_hosts: "{{ hopsfs_namenode_hosts }}"
