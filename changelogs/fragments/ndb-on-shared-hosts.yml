---
minor_changes:
  - >-
    ndb_mgmd - preflight rejects a size whose checkpoints and redo log do not fit a data node's device or the free space of its
    file system, and names one that fits. A node that has data and does not grow is never rejected.
  - >-
    ndb_datanode - a blank partition or logical volume can be ``ndb_datanode_data_device``.
bugfixes:
  - >-
    ndb_common - the ``mysqld`` of a MariaDB or another MySQL no longer counts as NDB's. Preflight reports conflicting packages,
    APT removes none, and the host's own ``mysql.service`` is not masked. If an earlier run masked it, run ``systemctl unmask
    mysql.service``.
  - >-
    ndb_sql - the roles no longer read root's ``.my.cnf``, and another server without networking does not conflict with another
    port.
  - >-
    ndb_sql, ndb_datanode, zookeeper - ``ndb_sql_conf_dir`` and the parents of ``ndb_sql_data_dir``, ``ndb_datanode_known_file``
    and ``zookeeper_super_password_file`` keep their owner and mode.
  - >-
    ndb_mgmd, ndb_datanode, ndb_sql, zookeeper - preflight rejects a directory that is shared or has other content, and a parent
    that the service cannot enter.
  - >-
    zookeeper - the unit of the package ``zookeeperd`` is overridden only with ``zookeeper_stop_foreign_server``.
  - >-
    ndb_datanode - no message advises ``wipefs``, which could erase a disk that is in use.
