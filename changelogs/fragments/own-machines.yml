bugfixes:
  - >-
    ``ndb_sql_port``, ``ndb_common_mgmd_port`` and ``zookeeper_client_port`` now also apply to drivers, clients and NameNodes,
    which used the default ports unless six more settings were changed.
