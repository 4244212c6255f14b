---
inputs:
  _members_required_tiers: the tiers that must have all their VMs
results:
  _members_new_ids: the IDs of the instances that this run has launched; defined after refresh.yml
  _members_vms: the result of the check of the inventory's VMs; defined after load.yml
