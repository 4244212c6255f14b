---
minor_changes:
  - upgrade.yml - upgrades MySQL's packages to ``ndb_common_package_version``, after a backup and with a rolling restart.
  - lab - ``python -m lab ndb-packages`` offers NDB in Oracle's packaging from the lab's APT repository.
bugfixes:
  - ndb_sql - an SQL node from MySQL's packages could not be initialized on Ubuntu, whose AppArmor profile denies ``chown``. The
    profile now also allows TLS files and directories that are symbolic links.
  - ndb_common - data nodes from MySQL's packages get ``ndb_restore`` when they are installed, and existing ones at the next run.
    A restore no longer fails, or replaces a running server, after the repository has dropped the cluster's version.
  - ndb_common - a version that the repository lacks is reported before VMs are added, and a mirror with several versions works.
  - The data volumes of ZooKeeper, management servers, SQL nodes and drivers were billed but not used. They are now formatted and
    mounted. A running server keeps its data on the root volume, with a warning that says how to move it.
  - ndb_datanode - a data volume that is no longer attached is reported before the first change.
  - Package installations always update APT's lists, which cloud-init made look current on a new VM.
