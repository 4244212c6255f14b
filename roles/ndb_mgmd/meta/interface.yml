---
inputs:
  _ndb_mgmd_state_is_current: true if this run's preflight found nothing to install, so its host state is current
  _ndb_mgmd_vm: memory_mib and vcpus of the data nodes' instance type, for the checks before a change
