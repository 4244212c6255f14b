---
results:
  _backup_is_dropped: true once this run's restore has started to drop the databases
  _backup_source: the backup that was opened, with its manifest
