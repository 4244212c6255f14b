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
_preflight_software_images: >-
  {{ ['driver_lambdafs', 'driver_hopsfs'] | map('extract', __preflight_published_images['us-east-1']) }}
# ec2_ami_info does not handle EC2's error for an unknown AMI, so the code is only in its traceback
_preflight_visible_images: >-
  {{ __preflight_published.images | map(attribute='image_id') if __preflight_published.images is defined
     else [] if 'InvalidAMIID' in __preflight_published | default('') | string else none }}

# The instances to check, and the resources that are billed by the hour once all of them exist
_preflight_tiers: "{{ __preflight_plan.tiers }}"
__preflight_paid: "{{ __preflight_plan.billed }}"
__preflight_plan: "{{ __lambdafs_tier_settings | lambdafs.cluster._tier_plan(__preflight_context) }}"
__preflight_context:
  eks: "{{ lambdafs_eks | bool }}"
  eks_extended_support: "{{ _preflight_account.eks_extended_support | default(false) }}"
  nat_gateway: "{{ __lambdafs_nat_gateway }}"
  is_private: "{{ __lambdafs_subnet_ids | length > 0 }}"
  spot: "{{ lambdafs_spot | bool }}"
  datanode_amis: "{{ __lambdafs_ndb_datanode_amis }}"
  datanode_memory_mib: "{{ ndb_mgmd_needed_memory_mb | default(0) }}"
  published_images: "{{ __preflight_published_images[lambdafs_region] | default({}) }}"
  images: "{{ preflight_images | default({}) }}"
  groups: "{{ groups }}"

# The settings whose default would move an existing deployment or widen its exposure
__preflight_protected:
  lambdafs_subnet_ids: "{{ __lambdafs_subnet_ids }}"
  lambdafs_security_group_name: "{{ lambdafs_security_group_name }}"
  lambdafs_operator_cidrs: "{{ __lambdafs_operator_cidrs }}"
  lambdafs_eks_endpoint_public: "{{ lambdafs_eks_endpoint_public | bool }}"
  lambdafs_eks_endpoint_private: "{{ lambdafs_eks_endpoint_private | bool }}"
  lambdafs_eks_endpoint_cidrs: "{{ __lambdafs_eks_endpoint_cidrs }}"
  lambdafs_eks_logging: "{{ __lambdafs_eks_logging }}"
  lambdafs_eks_authentication_mode: "{{ lambdafs_eks_authentication_mode }}"

__preflight_policy: >-
  {{ (__lambdafs_policy_settings | lambdafs.cluster._iam_policies).permissions if preflight_check_rights | bool else {} }}

__preflight_other_deployment: >-
  {{ __lambdafs_inventory | default({}) | lambdafs.cluster._identity_problem(__lambdafs_deployment) }}
__preflight_provisioning_tags: [provision, compute, scaling, network, eks, preflight]
__preflight_adds_data_nodes: "{{ _preflight_account.launching | select('match', 'ndb_datanode') | length > 0 }}"
__preflight_adds_servers: "{{ _preflight_account.launching | select('match', 'zookeeper|ndb_') | length > 0 }}"
# A dry run prints the cost before it reports a vCPU quota that is too low
__preflight_is_rejected: >-
  {{ _preflight_account.problems | difference([_preflight_account.vcpu_quota] if ansible_check_mode else []) | length > 0 }}
