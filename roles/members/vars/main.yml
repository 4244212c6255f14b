---
# Each host's job, for the roles of the tiers
ndb_common_programs: "{{ __lambdafs_ndb_programs }}"
driver_vm_system: >-
  {{ 'lambdafs' if group_names | intersect(['driver_lambdafs', 'client_lambdafs']) | length > 0 else 'hopsfs' }}

# Mismatches between the inventory and the VMs
__members_instances: >-
  {{ (hostvars['localhost']._preflight_account if _members_vms is skipped else _members_vms).resources.instances }}
__members_vm_problems: >-
  {{ __members_instances
     | lambdafs.cluster._vm_problems(groups['all'], hostvars, __lambdafs_deployment, ansible_inventory_sources,
                                    [] if __members_creates_vms else __members_vm_tiers, ansible_run_tags) }}
# In check mode, VMs that the run would create or start are not reported as missing
__members_creates_vms: "{{ ansible_check_mode and '_aws_compute_found' in hostvars['localhost'] }}"
# A playbook that needs only some tiers lists them in _members_required_tiers
__members_vm_tiers: >-
  {{ __lambdafs_vm_tiers | selectattr('name', 'in', _members_required_tiers) if _members_required_tiers is defined
     else __lambdafs_vm_tiers }}

# Whether provisioning created, started or replaced no VM, and whether the inventory matches the running instances
__members_no_vm_changes: >-
  {{ _aws_compute_found is defined and _aws_compute_settled
     and _aws_scaling_plan is defined and _aws_scaling_steps.values() is not any and aws_scaling_refresh | length == 0 }}
__members_inventory_is_current: >-
  {{ _preflight_account.resources.instances | default([])
     | lambdafs.cluster._inventory_is_current(groups['aws_ec2'] | default([]), hostvars) }}
# The instances of the Auto Scaling groups that this run has waited for
__members_scaled_ids: >-
  {{ ((_aws_scaling_settled.states | default({}) if _aws_scaling_plan.wait | default([]) else {})
      | combine(_aws_scaling_replaced.states | default({}))).values()
     | map(attribute='group.instances') | flatten | selectattr('lifecycle_state', 'eq', 'InService')
     | map(attribute='instance_id') }}
# Only the collection's inventory can gain hosts. A stored copy, such as AWX's, has its variables but another source
__members_unlisted: >-
  {{ _members_new_ids | difference(groups['aws_ec2'] | map('extract', hostvars, 'instance_id'))
     if ansible_inventory_sources | select('in', __lambdafs_inventory.path | default('')) | length > 0 else [] }}

# The hosts of the groups left_out and without_sql_node, which plays exclude
__members_excluded_hosts: "{{ groups | lambdafs.cluster._excluded_hosts(__members_indexes, __members_counts) }}"
__members_servers: "{{ groups['zookeeper'] | default([]) + __lambdafs_ndb_managers + __lambdafs_ndb_sql_vms }}"
__members_indexes: >-
  {{ dict(__members_servers | zip(__members_servers | map('extract', hostvars, 'lambdafs_index') | map('int'))) }}
__members_counts:
  zookeeper: "{{ lambdafs_zookeeper_count | int }}"
  ndb_mgmd: "{{ lambdafs_ndb_mgmd_count | int }}"
  ndb_sql: "{{ lambdafs_ndb_sql_count | int }}"
