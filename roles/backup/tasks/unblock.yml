---
# Runs on the control node after find_host.yml. Unblocks the NameNodes after a killed restore that left the data complete
- name: Check that an SQL node is running
  ansible.builtin.import_tasks: require_servers.yml
  vars:
    __backup_needs_zookeeper: false
    __backup_needs_ndb: true

- name: Query the database for an interrupted restore
  lambdafs.cluster.ndb_tables_info:
    login_socket: "{{ backup_ndb_sql_socket }}"
  connection: ssh
  delegate_to: "{{ __backup_sql.host }}"
  become: true
  register: __backup_tables

- name: Check that the database is complete
  ansible.builtin.assert:
    that: not __backup_tables.restoring
    fail_msg: >-
      A restore was interrupted or is running, expected complete tables before NameNodes start: finish it with
      playbooks/restore.yml
    quiet: true

- name: Unblock the NameNodes
  ansible.builtin.import_tasks: unblock_namenodes.yml
