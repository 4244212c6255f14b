---
# A deployment with the default name uses the same names as upstream
__aws_scaling_prefix: "{{ '' if lambdafs_cluster_name == 'lambdafs' else lambdafs_cluster_name ~ '-' }}"
__aws_scaling_spot: "{{ lambdafs_spot | bool }}"
__aws_scaling_tiers:
  - name: client_lambdafs
    component: LambdaFSClientVM
    setting: client
    template: "{{ __aws_scaling_prefix }}lambda_fs_clients"
    group: "{{ __aws_scaling_prefix }}lambda_fs_clients_ags"
    count: "{{ lambdafs_client_count | lambdafs.cluster._or_empty | string }}"
    max_count: "{{ lambdafs_client_max_count | int }}"
    instance_type: "{{ lambdafs_client_instance_type }}"
    image: "{{ preflight_images.client_lambdafs }}"
    refresh: "{{ 'client_lambdafs' in aws_scaling_refresh }}"
    spot: "{{ __aws_scaling_spot }}"
    root_volume_gib: "{{ lambdafs_client_root_volume_gib | int }}"
  - name: client_hopsfs
    component: HopsFSClientVM
    setting: hopsfs_client
    template: "{{ __aws_scaling_prefix }}hopsfs_clients"
    group: "{{ __aws_scaling_prefix }}hopsfs_clients_ags"
    count: "{{ lambdafs_hopsfs_client_count | lambdafs.cluster._or_empty | string }}"
    max_count: "{{ lambdafs_hopsfs_client_max_count | int }}"
    instance_type: "{{ lambdafs_hopsfs_client_instance_type }}"
    image: "{{ preflight_images.client_hopsfs }}"
    refresh: "{{ 'client_hopsfs' in aws_scaling_refresh }}"
    spot: "{{ __aws_scaling_spot }}"
    root_volume_gib: "{{ lambdafs_hopsfs_client_root_volume_gib | int }}"
  - name: namenode_hopsfs
    component: HopsFSNameNodeVM
    setting: hopsfs_namenode
    template: "{{ __aws_scaling_prefix }}hopsfs_namenodes"
    group: "{{ __aws_scaling_prefix }}hopsfs_namenodes_ags"
    count: "{{ lambdafs_hopsfs_namenode_count | lambdafs.cluster._or_empty | string }}"
    max_count: "{{ lambdafs_hopsfs_namenode_max_count | int }}"
    instance_type: "{{ lambdafs_hopsfs_namenode_instance_type }}"
    image: "{{ preflight_images.namenode_hopsfs }}"
    refresh: "{{ 'namenode_hopsfs' in aws_scaling_refresh }}"
    spot: "{{ __aws_scaling_spot }}"
    root_volume_gib: "{{ lambdafs_hopsfs_namenode_root_volume_gib | int }}"

# In check mode, the ID of a resource that does not exist yet
__aws_scaling_placeholder_id: unmade
__aws_scaling_resources: "{{ __aws_scaling_found if 'subnets' in __aws_scaling_found else __lambdafs_listed }}"
# NDB runs in the first public subnet
__aws_scaling_cidrs: "{{ __lambdafs_public_subnet_cidrs[:1] if lambdafs_single_zone | bool else __lambdafs_public_subnet_cidrs }}"
__aws_scaling_network:
  subnets: >-
    {{ (__lambdafs_subnet_ids[:1] if lambdafs_single_zone | bool else __lambdafs_subnet_ids)
       or __aws_scaling_resources.subnets | selectattr('cidr_block', 'in', __aws_scaling_cidrs) | map(attribute='id') | list
       or [__aws_scaling_placeholder_id] }}
  is_private: "{{ __lambdafs_subnet_ids | length > 0 }}"
  security_group: "{{ __aws_scaling_group.id | default(__aws_scaling_placeholder_id) }}"
  key_name: "{{ lambdafs_key_name }}"
  operator_keys: "{{ lambdafs_operator_keys | lambdafs.cluster._operator_keys }}"
  removed_tags: "{{ __aws_scaling_group.tags | default({}) | lambdafs.cluster._removed_tags(__lambdafs_tags) }}"
__aws_scaling_group: >-
  {{ __aws_scaling_resources.security_groups
     | lambdafs.cluster._select_security_group(lambdafs_security_group_name, lambdafs_cluster_name) }}
__aws_scaling_tag_record: >-
  {{ __aws_scaling_group.tags | default({}) | lambdafs.cluster._tag_record_additions(__lambdafs_tags) }}
__aws_scaling_is_planned: >-
  {{ __aws_scaling_found is defined and __aws_scaling_network.security_group != __aws_scaling_placeholder_id
     and _aws_network_listed.resources is not defined }}
# The steps of groups.yml, each with its pending items
_aws_scaling_steps: >-
  {{ _aws_scaling_plan | dict2items
     | selectattr('key', 'in', ['changes', 'skipped', 'stale', 'templates', 'retag', 'groups', 'wait']) | items2dict }}

# The groups of the tiers in aws_scaling_refresh: those that exist, and those with VMs to replace
__aws_scaling_selected_groups: >-
  {{ _aws_scaling_plan.present | dict2items | selectattr('key', 'in', aws_scaling_refresh) | map(attribute='value') }}
__aws_scaling_old_groups: >-
  {{ _aws_scaling_plan.refresh | dict2items | selectattr('key', 'in', aws_scaling_refresh) | map(attribute='value') }}
