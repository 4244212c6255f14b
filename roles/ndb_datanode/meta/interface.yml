---
inputs:
  _ndb_datanode_awaited_ids: the nodes that wait.yml waits for; empty for all
  _ndb_datanode_state_is_current: true if this run's preflight found nothing to install, so its host state is current
results:
  _ndb_datanode_cluster: the latest status of the cluster
  _ndb_datanode_steps: the steps of start.yml and finish.yml, each true or not empty if it is pending
