---
# Runs for the driver that is about to format _ndb_sql_formatted_database, through the SQL node on _ndb_sql_host
- name: Update the schema before the file system is formatted
  lambdafs.cluster.ndb_schema:
    login_socket: "{{ hostvars[_ndb_sql_host].ndb_sql_socket | default(ndb_sql_socket) }}"
    database: "{{ _ndb_sql_formatted_database }}"
    deployments: "{{ ndb_sql_deployments }}"
    on_drift: "{{ hostvars[_ndb_sql_host].ndb_sql_schema_on_drift | default(ndb_sql_schema_on_drift) }}"
    before_format: true
  delegate_to: "{{ _ndb_sql_host }}"
  become: true
