---
results:
  _ndb_common_client_file: the management client that the units' scripts import
  _ndb_common_connectstring: the addresses of all management servers
  _ndb_common_nodes: all nodes according to the inventory
  _ndb_common_own: the nodes on this host
  _ndb_common_plan: the CommonPlan of this host; defined after inspect.yml
  _ndb_common_plan_names: the variables in which a plan finds the package version of another host
  _ndb_common_upgrading: whether this run may replace the binaries of installed servers
