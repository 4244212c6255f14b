---
minor_changes:
  - zookeeper - a local archive with the wrong checksum is now reported with the checksum that was found and the expected one.
bugfixes:
  - driver_vm - a local software archive can now be a symbolic link.
