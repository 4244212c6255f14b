---
inputs:
  _ndb_mgmd_image: the AMI of new data nodes, for the check of their volume
  _ndb_mgmd_state_is_current: true if nothing but the installation has changed the host since this run's preflight
  _ndb_mgmd_vm: memory_mib and vcpus of the data nodes' instance type, for the checks before a change
results:
  _ndb_mgmd_plan: the ManagerPlan of this host; defined after preflight.yml
