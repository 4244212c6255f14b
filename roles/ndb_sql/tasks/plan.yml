---
- name: Plan the SQL node
  lambdafs.cluster._host_plan:
    name: ndb_sql
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _ndb_sql_plan
