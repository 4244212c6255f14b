---
inputs:
  _aws_compute_all_checked: true once the playbook has checked the new instance types of the running VMs
  _aws_compute_components: the Component tags of the VMs that power.yml stops or starts
  _aws_compute_defers_wait: true if the playbook runs wait.yml itself, later
  _aws_compute_state: running or stopped, for power.yml
results:
  _aws_compute_changes: by host, the new instance types (resizing) and the volumes whose file systems grow (growing)
  _aws_compute_found: the listing of the VMs and their network; defined after preflight.yml
  _aws_compute_new_ids: the IDs of the VMs that this run has launched
  _aws_compute_plan: the VMs to create, keep, start, resize and retire
  _aws_compute_resized_data_nodes: the running data nodes whose instance type changes
  _aws_compute_settled: whether all VMs are running and match the settings
