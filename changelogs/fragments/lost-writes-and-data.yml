---
bugfixes:
  - >-
    No acknowledged write is lost when NDB's management server is replaced by a host with another address, also while clients
    write. The data nodes are connected to the new server first, which stops them with a checkpoint.
  - >-
    While no management server runs, ``stop.yml`` and the deadline stop NDB only after the NameNodes and drivers, and a data node
    waits for a global checkpoint before it exits.
  - >-
    ``site.yml`` rejects a ZooKeeper ensemble whose servers with data are no quorum, also if the others have kept their
    configuration, and prints how to start a new one. It no longer advises ``snapshot.trust.empty`` for a member that has lost its
    snapshots.
  - >-
    Data nodes that have lost their data no longer start an empty cluster when systemd restarts them, which ``site.yml`` took
    for a healthy one. Such a node now starts with the next ``site.yml``, and so does an SQL node that has lost its data
    directory. To apply this, ``site.yml`` does one rolling restart of the data nodes and SQL nodes.
  - A ZooKeeper server that systemd keeps restarting is no longer mistaken for one that the deployment did not start.
