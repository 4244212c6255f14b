---
- name: Plan the SQL node
  lambdafs.cluster._host_plan:
    name: ndb_sql
  register: _ndb_sql_plan
