---
breaking_changes:
  - >-
    ``restore.yml``, also with ``--tags drill`` or ``state``, no longer skips a newer backup. If the newest backup has a
    ``backup_name``, is the safety backup of a restore, or is from another deployment of the same name, add
    ``-e backup_name=NAME``. ``backup.yml --tags verify`` verifies the newest backup, whatever its name.
  - >-
    An omitted ``backup_keep`` is the number that was last set, but at least 7. Backups of earlier releases do not
    record it, so they are kept until you run ``backup.yml`` once with ``backup_keep`` set, for example to 7.
  - >-
    An omitted ``backup_location`` is the one that was last set for a backup from this control node. To return to the
    default, run ``backup.yml`` once with ``-e backup_location=~/lambdafs-backups``.
bugfixes:
  - >-
    **Verify your backups.** A backup could hold one data node's part twice and lack another's, for example if the control
    node was a data node's host, and still pass verification. Such a backup cannot be restored.
    ``ansible-playbook playbooks/backup.yml --tags list`` now shows it as ``DAMAGED``, and
    ``ansible-playbook playbooks/backup.yml --tags verify -e backup_name=NAME`` reads a whole backup. If yours are
    damaged, take a new one. A backup, its verification and a restore now check each data node's part.
  - A link to a backup, such as ``latest``, counted as a second backup, so retention could delete its target.
  - >-
    The teardown's plan no longer counts an IAM role as deleted if somebody else uses it, and names the instance profiles
    that hold it.
