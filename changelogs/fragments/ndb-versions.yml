---
minor_changes:
  - lab - ``LAMBDAFS_LAB_NDB`` selects an NDB archive of any version instead of the lab's own build.
  - backup - it warns if the data nodes lack ``ndb_restore``.
bugfixes:
  - upgrade - the upgrade from NDB 8.0 to 8.4 is no longer rejected because of the default of a new parameter.
  - ndb_mgmd - ``ndb_mgmd_transaction_memory`` works before NDB 8.0.30, and ``CompressedLCP`` needs an initial restart there.
  - ndb_mgmd - the memory estimate was too low. New clusters get a smaller ``DataMemory``; existing ones keep theirs.
  - ndb_common - the bundled libraries of a symlinked binary are no longer reported as missing.
  - ndb_schema - the default that a format needs reaches the dictionary of NDB 8.0.
