---
# The checks that need no password
- name: Check the settings and the host, and plan the SQL node
  lambdafs.cluster._host_plan:
    name: ndb_sql
    check: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _ndb_sql_plan

- name: Check that the missing packages can be installed
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ _ndb_sql_plan.programs }}"
  when: _ndb_sql_plan.needs_apt
