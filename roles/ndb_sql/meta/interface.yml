---
inputs:
  _ndb_sql_formatted_database: the database that before_format.yml updates
  _ndb_sql_host: the host of the SQL node that before_format.yml uses
results:
  _ndb_sql_account: the age and state of the account's password; defined after inspect_password.yml
  _ndb_sql_cluster: the status of the cluster; defined after ready.yml
  _ndb_sql_databases: all databases of the file systems
  _ndb_sql_plan: the SqlNodePlan of this host; defined after preflight.yml, and as a SqlNodeState after inspect.yml
