---
- name: Check the settings and the host, and plan the SQL node
  ansible.builtin.import_tasks: plan.yml
  vars:
    __ndb_sql_preflight: true

- name: Check that the missing packages can be installed
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ _ndb_sql_plan.programs }}"
  when: _ndb_sql_plan.needs_apt
