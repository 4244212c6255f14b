---
# Runs once for each database, through one SQL node
- name: Create or upgrade the schema
  lambdafs.cluster.ndb_schema:
    login_socket: "{{ ndb_sql_socket }}"
    database: "{{ item }}"
    deployments: "{{ ndb_sql_deployments }}"
    prune: "{{ ndb_sql_schema_prune }}"
    confirm_loss: "{{ ndb_sql_schema_confirm_loss }}"
    on_drift: "{{ ndb_sql_schema_on_drift }}"
  loop: "{{ _ndb_sql_databases }}"
  run_once: true
  tags: [ndb, configure, namenodes]
