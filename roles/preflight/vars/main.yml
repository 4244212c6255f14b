---
# AMIs that λFS published in 2023, with its software installed. In other regions, or if they are no longer shared, the
# official Ubuntu AMI is looked up instead
__preflight_published_images:
  us-east-1:
    zookeeper: ami-0700bf4465e5fd16d
    ndb_mgmd: ami-0ef872c16032b2aeb
    ndb_sql: ami-0ef872c16032b2aeb
    ndb_datanode_type1: ami-02b05337b4142f447
    ndb_datanode_type2: ami-0a3d55fdd1fe9a6b8
    driver_lambdafs: ami-079ac4c46055b2bdf
    driver_hopsfs: ami-093cb0299f0b291e6
    client_lambdafs: ami-079ac4c46055b2bdf
    client_hopsfs: ami-093cb0299f0b291e6
    namenode_hopsfs: ami-093cb0299f0b291e6

# The instances to check, and the resources that are billed by the hour once all of them exist
_preflight_tiers: "{{ __preflight_plan.tiers }}"
__preflight_paid: "{{ __preflight_plan.billed }}"
__preflight_plan: "{{ __lambdafs_tier_settings | lambdafs.cluster._tier_plan(__preflight_context) }}"
__preflight_context:
  eks: "{{ lambdafs_eks | bool }}"
  nat_gateway: "{{ lambdafs_nat_gateway | bool }}"
  datanode_amis: "{{ __lambdafs_ndb_datanode_amis }}"
  datanode_memory_mib: "{{ ndb_mgmd_needed_memory_mb | default(0) }}"
  published_images: "{{ __preflight_published_images[lambdafs_region] | default({}) }}"
  images: "{{ preflight_images | default({}) }}"
  groups: "{{ groups }}"

# The IAM policies of this deployment
__preflight_policy_settings:
  project: "{{ lambdafs_project }}"
  region: "{{ lambdafs_region }}"
  eks_cluster: "{{ lambdafs_eks_cluster_name }}"
  vpc_id: "{{ lambdafs_vpc_id }}"
__preflight_policy: >-
  {{ (__preflight_policy_settings | lambdafs.cluster._iam_policies).permissions if preflight_check_rights | bool else {} }}
__preflight_policy_files: >-
  {{ __preflight_policy_settings | combine({'backup_location': backup_location | default('')})
     | lambdafs.cluster._iam_policies }}
__preflight_policy_dir: "{{ lambdafs_state_dir }}/iam"
__preflight_policy_size: "{{ __preflight_policy_files.managed | to_json(separators=[',', ':']) | length }}"

# The deployment of this run, and any mismatch between the inventory and its VMs
__preflight_deployment:
  cluster_name: "{{ lambdafs_cluster_name }}"
  project: "{{ lambdafs_project }}"
  region: "{{ lambdafs_region }}"
__preflight_other_deployment: >-
  {{ __lambdafs_inventory | default({}) | lambdafs.cluster.other_deployment(__preflight_deployment) }}
__preflight_instances: >-
  {{ (hostvars['localhost']._preflight_account if _preflight_vms is skipped else _preflight_vms).resources.instances }}
__preflight_vm_problems: >-
  {{ __preflight_instances
     | lambdafs.cluster.vm_problems(groups['all'], hostvars, __preflight_deployment, ansible_inventory_sources,
                                    [] if __preflight_creates_vms else __preflight_vm_tiers, ansible_run_tags) }}
# In check mode, VMs that the run would create or start are not reported as missing
__preflight_creates_vms: "{{ ansible_check_mode and '_aws_compute_found' in hostvars['localhost'] }}"
# A playbook that needs only some tiers lists them in _preflight_required_tiers
__preflight_vm_tiers: >-
  {{ __lambdafs_vm_tiers | selectattr('name', 'in', _preflight_required_tiers) if _preflight_required_tiers is defined
     else __lambdafs_vm_tiers }}
__preflight_provisioning_tags: [provision, compute, scaling, network, eks, preflight]

# Whether provisioning created, started or replaced no VM, and whether the inventory matches the running instances
__preflight_no_vm_changes: >-
  {{ _aws_compute_found is defined and _aws_compute_settled
     and _aws_scaling_plan is defined and _aws_scaling_steps.values() is not any and aws_scaling_refresh | length == 0 }}
__preflight_inventory_is_current: >-
  {{ _preflight_account.resources.instances | default([])
     | lambdafs.cluster._inventory_is_current(groups['aws_ec2'] | default([]), hostvars) }}

# The hosts of the groups left_out and without_sql_node, which plays exclude
__preflight_excluded_hosts: "{{ groups | lambdafs.cluster._excluded_hosts(__preflight_indexes, __preflight_counts) }}"
__preflight_servers: "{{ groups['zookeeper'] | default([]) + __lambdafs_ndb_managers + __lambdafs_ndb_sql_vms }}"
__preflight_indexes: >-
  {{ dict(__preflight_servers | zip(__preflight_servers | map('extract', hostvars, 'lambdafs_index') | map('int'))) }}
__preflight_counts:
  zookeeper: "{{ lambdafs_zookeeper_count | int }}"
  ndb_mgmd: "{{ lambdafs_ndb_mgmd_count | int }}"
  ndb_sql: "{{ lambdafs_ndb_sql_count | int }}"
