---
# Subnets have no IDs until the network exists. Until then the plan is only checked, never applied
__aws_compute_subnets: >-
  {{ dict(__lambdafs_public_subnet_cidrs | zip(__lambdafs_public_subnet_cidrs))
     | combine(__lambdafs_listed.subnets | selectattr('cidr_block', 'in', __lambdafs_public_subnet_cidrs)
               | items2dict(key_name='cidr_block', value_name='id'),
               __lambdafs_user_subnets | items2dict(key_name='cidr_block', value_name='id')) }}
__aws_compute_security_group_id: "{{ __lambdafs_security_group.id | default(__aws_compute_placeholder_id) }}"
# In check mode, the ID of a resource that does not exist yet
__aws_compute_placeholder_id: unmade
__aws_compute_has_network: >-
  {{ __aws_compute_security_group_id != __aws_compute_placeholder_id
     and (_aws_compute_plan.create + _aws_compute_plan.reserve) | map(attribute='subnet_id')
         | intersect(__lambdafs_public_subnet_cidrs) | length == 0 }}
__aws_compute_listed: "{{ __aws_compute_drift.instances | default(__lambdafs_listed.instances) }}"
_aws_compute_plan: >-
  {{ __lambdafs_vm_tiers
     | lambdafs.cluster._instance_plan(__aws_compute_listed, __aws_compute_subnets,
                                      confirm_shrink | default('') == lambdafs_cluster_name) }}
__aws_compute_repairs: "{{ __aws_compute_drift.repairs | default([]) }}"
__aws_compute_resized: "{{ _aws_compute_plan.resize if confirm_resize | default('') == lambdafs_cluster_name else [] }}"
__aws_compute_data_nodes: >-
  {{ __aws_compute_listed | lambdafs.cluster._instances_of(['NDB_DataNodeVM'])
     | selectattr('id', 'in', __aws_compute_resized | map(attribute='id')) }}
__aws_compute_volume_plan: >-
  {{ __lambdafs_vm_tiers
     | lambdafs.cluster._volume_plan(__lambdafs_listed.instances, __lambdafs_listed.volumes,
                                     __lambdafs_listed.security_groups | map(attribute='tags') | combine,
                                     __aws_compute_deferred) }}
__aws_compute_deferred: "{{ __aws_compute_modified.deferred | default({}) }}"
__aws_compute_unmodified: >-
  {{ __aws_compute_volume_plan.modify | selectattr('id', 'in', __aws_compute_deferred)
     if __aws_compute_modified is defined else __aws_compute_volume_plan.modify }}
# Stopped VMs are checked by preflight.yml, running ones by playbooks/plays/resize.yml
__aws_compute_checked: >-
  {{ __aws_compute_resized | map(attribute='id') if _aws_compute_all_checked | default(false)
     else __aws_compute_resized | map(attribute='id') | intersect(_aws_compute_plan.start) }}
__aws_compute_names: >-
  {{ _aws_compute_plan.keep + (_aws_compute_plan.create | map(attribute='name') | list) }}
# The steps of main.yml, each true if it is pending
__aws_compute_steps:
  key_pair: "{{ lambdafs_key_name not in __lambdafs_listed.key_pairs | map(attribute='key_name') }}"
  instances: "{{ not _aws_compute_settled }}"
  volumes: "{{ __aws_compute_volume_plan.values() is any }}"
  wait: "{{ not _aws_compute_defers_wait | default(false) }}"
# Whether all VMs are running and match the settings
_aws_compute_settled: >-
  {{ __aws_compute_all_running and __aws_compute_repairs | length == 0
     and ['stale', 'down', 'leaving', 'apply', 'start', 'retag'] | map('extract', _aws_compute_plan)
         | select | length == 0 }}
__aws_compute_all_running: >-
  {{ __aws_compute_names
     | difference(__lambdafs_listed.instances | selectattr('state', 'eq', 'running') | map(attribute='name'))
     | length == 0 }}
__aws_compute_unlaunched: "{{ __aws_compute_launched.results | selectattr('error', 'defined') | map(attribute='item') }}"
# EC2 is eventually consistent: a listing may lack a new VM, even after another one had it
__aws_compute_unlisted: >-
  {{ _aws_compute_new_ids | difference(__aws_compute_instances.instances | map(attribute='instance_id')) }}
_aws_compute_new_ids: "{{ __aws_compute_launched.results | default([]) | map(attribute='instance_ids', default=[]) | flatten }}"
__aws_compute_missing: >-
  {{ __aws_compute_names | difference(__aws_compute_instances.instances | selectattr('state.name', 'eq', 'running')
                                      | map(attribute='tags.Name')) }}
