---
- name: Write my.cnf and the SQL node's systemd unit
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ _ndb_sql_plan.files }}" # __ndb_sql_files, rendered
  when: _ndb_sql_plan.files | length > 0

- name: Configure AppArmor for mysqld
  ansible.builtin.include_tasks: apparmor.yml
  when: _ndb_sql_plan.apparmor_profile | length > 0

# It may run on without its files, or fail at every start. Its tables and accounts are in NDB
- name: Stop an SQL node that has lost its data directory
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    state: stopped
  when: _ndb_sql_plan.service.loaded and not _ndb_sql_plan.server.sql_has_data

- name: Prepare the data directory of an SQL node that has none
  ansible.builtin.include_tasks: data_dir.yml
  when: not _ndb_sql_plan.server.sql_has_data

- name: Refresh the SQL node state after the changes
  ansible.builtin.include_tasks: plan.yml
  when: _ndb_sql_plan.files | length > 0 or not _ndb_sql_plan.server.sql_has_data
