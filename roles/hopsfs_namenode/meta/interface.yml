---
results:
  _hopsfs_namenode_had_stale_cache: whether the file system was formatted since the NameNode last started
