---
- name: Write my.cnf and the SQL node's systemd unit
  lambdafs.cluster.vm_files:
    files: "{{ __ndb_sql_files }}"
  when: __ndb_sql_configure_steps.files

- name: Configure AppArmor for mysqld
  ansible.builtin.include_tasks: apparmor.yml
  when: __ndb_sql_configure_steps.apparmor

- name: Prepare the data directory of a stopped SQL node
  ansible.builtin.include_tasks: data_dir.yml
  when: __ndb_sql_configure_steps.data_dir

- name: Refresh the SQL node state after the changes
  ansible.builtin.include_tasks: inspect.yml
  when: __ndb_sql_configure_steps.files
