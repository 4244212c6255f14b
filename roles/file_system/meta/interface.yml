---
results:
  _file_system_kept: the result of storing the NameNode configuration in its Secret
