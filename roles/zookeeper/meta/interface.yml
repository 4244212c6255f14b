---
inputs:
  _zookeeper_condition: quorum, serving or synced, for wait.yml
results:
  _zookeeper_complete: whether there is nothing to install
  _zookeeper_is_member: whether a surplus server may still be in the ensemble; defined after inspect_surplus.yml
  _zookeeper_directories: the result of _directories_check; defined after preflight.yml, which may skip it
  _zookeeper_live: the latest result of zookeeper_info
  _zookeeper_own: this host's server according to the inventory
  _zookeeper_queries: all servers, as zookeeper_info accepts them
  _zookeeper_server: the result of zookeeper_server_info; defined after inspect.yml
