---
inputs:
  _ndb_datanode_awaited_ids: the nodes that wait.yml waits for; empty for all
  _ndb_datanode_state_is_current: true if nothing but the installation has changed the host since this run's preflight
results:
  _ndb_datanode_cluster: the latest status of the cluster
  _ndb_datanode_plan: the DataNodePlan of this host; defined after preflight.yml or inspect.yml
  _ndb_datanode_steps: the steps of start.yml and finish.yml, each true or not empty if it is pending
