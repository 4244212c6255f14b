minor_changes:
  - >-
    Own machines - the inventory goes into ``inventory/own/``, where it shares no settings with AWS and needs no ``export``.
  - >-
    Own machines - ``lambdafs_subnet`` selects the cluster's network for all hosts. A first run needs it if SSH arrives on public
    addresses and the hosts also share a private network.
  - >-
    Own machines - ``site.yml`` tests the connections between the hosts before it installs a tier, and names blocked ports.
bugfixes:
  - >-
    ``ndb_sql_port``, ``ndb_common_mgmd_port`` and ``zookeeper_client_port`` now also apply to drivers, clients and NameNodes,
    which used the default ports unless six more settings were changed.
  - >-
    In a checkout with an inventory of your own machines, a command that named no inventory created a deployment on AWS. It is now
    rejected; pass ``-i``.
  - >-
    Own machines - ``hosts.yml`` in the checkout's root no longer shares ``group_vars/all/`` with AWS unnoticed.
  - >-
    Own machines - a host or tier that was removed from the inventory can be listed again. Its data was reported as foreign.
  - >-
    Own machines - an inventory of other machines no longer takes over the state of a deployment with the same name, unless
    ``confirm_new_hosts`` says that the old machines are gone. Retention no longer deletes the other deployment's backups.
  - >-
    Own machines - another address for NDB or ZooKeeper is rejected before any change. It left the cluster down.
  - >-
    Own machines - the default size of a new NDB cluster fits the free disk space, and an existing one keeps its size.
  - >-
    Own machines - a job of AWX is rejected if its state directory would end with its container.
