---
inputs:
  _file_system_deployments: the NameNode deployments that the clients use, for verify.yml; 0 for all
  _file_system_temporary_properties: for namenode_config.yml, properties that the NameNodes have until it runs again
results:
  _file_system_formatted: defined on a driver that has formatted its file system in this run
  _file_system_kept: the result of storing the NameNode configuration in its Secret
