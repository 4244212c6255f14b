---
# Used by other roles. Unlike plan.yml, this renders no files, so an invalid setting that only they use does not fail it
- name: Inspect the SQL node without its files
  lambdafs.cluster._host_plan:
    name: ndb_sql
    render: false
    files: "{{ __ndb_sql_files }}"
    inputs:
      upgrading: "{{ _ndb_common_upgrading }}"
      peer_plans: "{{ _ndb_common_plan_names }}"
  register: _ndb_sql_plan
