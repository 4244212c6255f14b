---
minor_changes:
  - module_utils - the files of ``aws`` are in subpackages, and several files and functions have new names. The released paths
    and names keep working.
