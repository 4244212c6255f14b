---
security_fixes:
  - With ``-v``, 0.7.0 printed values from Ansible Vault and secret parts of settings, such as ``zookeeper_archive``,
    ``zookeeper_extra_settings`` and ``driver_vm_environment``, in the plans of ZooKeeper, NDB and the drivers. If you have
    kept or shared such output, including that of AWX jobs, rotate those secrets.
bugfixes:
  - After a teardown and a new ``site.yml``, ``restore.yml`` no longer selects a backup of the new, empty file system over
    an earlier one with data, and retention keeps the earlier one. Select it with ``backup_name``.
  - Retention no longer deletes a backup to whose directory you have added files, and a backup that you have replaced with a
    symbolic link no longer makes later backups fail.
  - Backups and restores no longer delete your own files in ``BACKUP/restore`` on the data nodes.
  - The log keeper and the removal of OpenWhisk no longer delete your own ``*.log`` files next to the NameNodes' logs on the
    nodes.
  - experiment_report - it fails instead of replacing a ``results.csv``, ``manifest.json`` or figure that is not part of an
    earlier report.
  - A mistake in a setting that only the servers' files need, such as ``zookeeper_heap_mb`` or ``ndb_datanode_filesystem``,
    no longer blocks ``status.yml``, ``backup.yml``, ``restore.yml`` and ``stop.yml``.
  - With ``lambdafs_tags`` unset, an experiment keeps the deployment's tags when it scales the Auto Scaling groups.
  - A failed or interrupted installation of Java no longer leaves the host's ``java`` alternative in manual mode. If 0.7.0
    has, run ``update-alternatives --auto java`` there, unless that would select another Java.
