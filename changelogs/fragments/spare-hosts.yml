---
bugfixes:
  - >-
    A spare with another address can replace the host of a data node or of the only management server. With
    ``ndb_mgmd_confirm_restart=system``, ``site.yml`` restarts all data nodes together, and then the SQL nodes and the NameNodes.
    Without it, the run is rejected before any change and prints the old address. The confirmation used to cause an outage.
  - >-
    ``site.yml`` restarts an SQL node that stays disconnected from a started data node.
  - >-
    NameNodes restart when data nodes are added or move, because ``ndb-config.properties`` now lists them. They also restart once
    in existing deployments.
  - >-
    Another address for a running data node or for one of two management servers, and new hosts for most of ZooKeeper's members,
    are rejected before any change.
  - >-
    On your own machines, a host that is new or was reinstalled no longer blocks ``backup.yml``, or another playbook that works
    without it. It counts as down, with a warning.
