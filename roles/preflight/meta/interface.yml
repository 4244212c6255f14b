---
inputs:
  _preflight_needs_all_keys: false to continue if the SSH host keys of some VMs are unknown
  _preflight_required_tiers: the tiers that must have all their VMs
results:
  _preflight_account: the result of the account check, with the deployment's resources and the instance types
  _preflight_host_keys: the result of collecting the SSH host keys
  _preflight_tiers: the instances that the settings ask for, by tier
  _preflight_vms: the result of the check of the inventory's VMs; defined after vms.yml
