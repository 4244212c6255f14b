---
inputs:
  _zookeeper_condition: quorum, serving or synced, for wait.yml
results:
  _zookeeper_is_member: whether a surplus server may still be in the ensemble; defined after inspect_surplus.yml
  _zookeeper_live: the latest result of zookeeper_info
  _zookeeper_own: this host's server according to the inventory
  _zookeeper_plan: the ServerPlan of this host; defined after preflight.yml, and as a ServerState after inspect.yml
  _zookeeper_queries: all servers, as zookeeper_info accepts them
