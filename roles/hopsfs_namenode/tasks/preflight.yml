---
- name: Validate the NameNode settings
  ansible.builtin.assert:
    that: __hopsfs_namenode_failed_checks | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __hopsfs_namenode_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __hopsfs_namenode_failed_checks: "{{ __hopsfs_namenode_checks | rejectattr('ok') | map(attribute='message') }}"
    __hopsfs_namenode_checks:
      - ok: "{{ inventory_hostname in hopsfs_namenode_hosts }}"
        message: >-
          hopsfs_namenode_hosts is {{ hopsfs_namenode_hosts | join(', ') or 'empty' }}, expected this host among them
      - ok: "{{ hopsfs_namenode_ndb_sql_hosts | length > 0 }}"
        message: hopsfs_namenode_ndb_sql_hosts is empty, expected NDB's SQL nodes

- name: Check that Hadoop and Java can be installed
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: preflight.yml
  vars:
    driver_vm_namenode_hosts: "{{ hopsfs_namenode_hosts }}"
