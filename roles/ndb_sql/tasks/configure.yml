---
- name: Write my.cnf and the SQL node's systemd unit
  lambdafs.cluster.vm_files:
    record: true
    files: "{{ _ndb_sql_plan.files }}" # __ndb_sql_files, rendered
  when: _ndb_sql_plan.files | length > 0

- name: Configure AppArmor for mysqld
  ansible.builtin.include_tasks: apparmor.yml
  when: _ndb_sql_plan.apparmor_profile | length > 0

- name: Prepare the data directory of a stopped SQL node
  ansible.builtin.include_tasks: data_dir.yml
  when: not _ndb_sql_plan.service.running

- name: Refresh the SQL node state after the changes
  ansible.builtin.include_tasks: plan.yml
  when: _ndb_sql_plan.files | length > 0
