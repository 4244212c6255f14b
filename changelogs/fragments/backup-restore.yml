---
bugfixes:
  - >-
    restore.yml - a correct restore or drill no longer fails with a different checksum for a table with NULL values. Table
    checksums are now independent of the order of the rows. Existing backups still restore, and a difference in their
    checksums is a warning. Earlier releases reject the new backups before they change anything.
  - >-
    backup.yml - in S3, a backup that lacks ``SHA256SUMS`` is no longer deleted or silently skipped, and an unreadable
    manifest no longer blocks all backups and restores. Both stores list such a backup as ``DAMAGED`` (formerly
    ``INCOMPLETE``), keep it, and warn about it.
  - >-
    backup.yml - fails if the state directory lacks the database password, the drivers' SSH key or the passphrase of earlier
    backups. It used to store no secrets, and retention then removed the backups that had them. ``restore.yml --tags state``
    fails for such a backup.
  - >-
    restore.yml - runs ``ndb_restore`` on every staged part before the drop, so that a program that cannot start, read the
    backup or connect leaves the data in service.
  - >-
    restore.yml - ``--check`` no longer overwrites the staged znodes of a running restore or removes the staged files of a
    running backup to S3.
  - >-
    backup.yml - a full database can be backed up on the default volumes. The space check counts only the rows that each data
    node writes, and compression frees their space as it proceeds.
  - >-
    preflight - warns if the volume of a new data node cannot also hold its share of the backup of a full database.
  - >-
    backup.yml, restore.yml - parts on a data node's volume now leave room for the growth of its checkpoints and redo log. A
    restore that fails before the drop removes its parts, and the next backup removes those of a killed drill or restore
    unless they are needed to finish it.
