---
- name: Write my.cnf and the SQL node's systemd unit
  lambdafs.cluster.vm_files:
    files: "{{ __ndb_sql_files }}"
  register: __ndb_sql_written
  when: __ndb_sql_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

- name: Configure AppArmor for mysqld
  ansible.builtin.include_tasks: apparmor.yml
  when: _ndb_common_server.apparmor_profiles.mysqld | length > 0

- name: Prepare the data directory of a stopped SQL node
  ansible.builtin.include_tasks: data_dir.yml
  when: not _ndb_sql_service.running
