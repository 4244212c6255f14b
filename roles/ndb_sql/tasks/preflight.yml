---
- name: Run the common NDB preflight checks
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ __ndb_sql_programs }}"

- name: Check the settings and the port of the SQL node
  ansible.builtin.import_tasks: check.yml

- name: Check the length of the database password
  ansible.builtin.assert:
    that: ansible_check_mode or ndb_sql_password | length >= 8
    fail_msg: ndb_sql_password has fewer than 8 characters, expected more; the playbooks generate one
    quiet: true
  run_once: true
  no_log: true
