---
- name: Write the settings and the unit
  lambdafs.cluster.vm_files:
    files: "{{ __ndb_sql_files }}"
  register: __ndb_sql_written
  when: __ndb_sql_files | lambdafs.cluster.differing_files(__ndb_common_server.fingerprints) | length > 0

- name: Let AppArmor's profile of the server have its directories
  ansible.builtin.include_tasks: apparmor.yml
  when: __ndb_common_server.apparmor_profiles.mysqld | length > 0

- name: Initialise a server that does not run, unless it is
  ansible.builtin.include_tasks: data_dir.yml
  when: not __ndb_sql_service.running
