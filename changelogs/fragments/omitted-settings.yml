---
breaking_changes:
  - >-
    A new deployment stores HopsFS in its own database, ``hopsfs_metadata``, because λFS and HopsFS ignore each other's subtree
    locks in a shared one. The two no longer see each other's files, and ``confirm_format`` erases both. Existing deployments keep
    their databases. To share one in a new deployment, or before you restore a backup of a shared database into it, run
    ``site.yml`` once with ``-e lambdafs_hopsfs_database=vanilla_hopsfs``.
bugfixes:
  - >-
    A run without ``lambdafs_ndb_database`` or ``lambdafs_hopsfs_database`` no longer formats an empty file system in place of the
    deployment's. The names are remembered. A deployment of an earlier release rejects such a run until ``site.yml`` has
    recorded them.
  - >-
    NDB's limits for tables, indexes and attributes allow for both databases. A deployment with two databases and more than 80
    NameNode deployments gets a rolling restart of NDB.
  - >-
    A run without ``zookeeper_data_dir``, ``zookeeper_data_log_dir`` or ``ndb_sql_data_dir`` no longer starts an empty server
    beside the data. Another directory is rejected until you have moved the data there.
minor_changes:
  - The settings reference lists all settings that a deployment remembers, or whose omission it rejects.
