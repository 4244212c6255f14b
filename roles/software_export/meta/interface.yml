---
results:
  _software_export_drivers: the first driver of each file system
