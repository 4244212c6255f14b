---
inputs:
  _ssh_access_instances: the deployment's instances, if this run has listed them
  _ssh_access_needs_all_keys: false to continue if the SSH host keys of some VMs are unknown
results:
  _ssh_access_host_keys: the result of collecting the SSH host keys
