---
inputs:
  _ndb_common_data_node: the node ID, directories and device of the data node that inspect.yml checks
  _ndb_common_directories: the directories that directories.yml checks, as _directories_check takes them
  _ndb_common_files: the files whose fingerprints inspect.yml gathers
  _ndb_common_units: the systemd units that inspect.yml checks, each with the files that it reads at its start
results:
  _ndb_common_archive_name: the name of the archive without its extension
  _ndb_common_client: the management client that the units' scripts import, as an entry for vm_files
  _ndb_common_complete: whether there is nothing to install
  _ndb_common_connectstring: the addresses of all management servers
  _ndb_common_library: the directory of the scripts that the units run
  _ndb_common_nodes: all nodes according to the inventory
  _ndb_common_own: the nodes on this host
  _ndb_common_owner: the user that owns NDB's files; root in check mode before it exists
  _ndb_common_owner_group: the group that owns NDB's files; root in check mode before it exists
  _ndb_common_package_version: the version of MySQL's packages for this host; empty if it has none, or none is decided
  _ndb_common_server: the result of ndb_server_info; defined after inspect.yml
