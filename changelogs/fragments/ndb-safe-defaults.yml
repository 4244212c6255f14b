---
breaking_changes:
  - >-
    ``site.yml`` and ``start.yml`` reject another NDB archive or installation method, which they installed without a backup,
    and a new node with another version than the cluster. Run ``playbooks/upgrade.yml``. In your own playbook, take a backup
    and set ``ndb_common_upgrade=true``.
  - >-
    The role ``ndb_datanode`` no longer formats the only disk without a signature, which may hold data. It formats only the
    data volume (``/dev/sdf``) of the collection's EC2 instances. Name any other disk in ``ndb_datanode_data_device``.
    Volumes in use are kept.
bugfixes:
  - >-
    Stopping data nodes while no management server runs no longer loses acknowledged rows. The next ``site.yml`` does a
    rolling restart of the data nodes to apply this.
  - With a new ``ndb_common_package_version``, APT keeps holding the installed NDB servers until ``upgrade.yml`` runs.
  - "``upgrade.yml`` also takes its backup if a new management server or SQL node already has the new NDB version."
