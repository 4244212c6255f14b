---
# Identity
lambdafs_cluster_name: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_CLUSTER_NAME', default='lambdafs') }}"
lambdafs_project: LambdaFS
lambdafs_region: "{{ aws_region | default(lookup('lambdafs.cluster._default_region')) }}"
lambdafs_tags: null
lambdafs_state_dir: >-
  {{ lookup('ansible.builtin.env', 'LAMBDAFS_STATE_DIR')
     or '~/.local/state/lambdafs' | expanduser }}/{{ lambdafs_cluster_name }}
lambdafs_state_store: folder

# Where the deployment runs
lambdafs_cloud: aws
lambdafs_subnet: ""
lambdafs_firewall: true

# Selects the defaults for counts, instance types and disks
lambdafs_size: paper

# Stops the deployment this long after the last playbook that used it
lambdafs_stop_after: ""

# The software of λFS and HopsFS where upstream's AMIs are not available
lambdafs_software: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_SOFTWARE') }}"

# The number of serverless NameNode deployments: znodes, tables, actions and hdfs-site.xml derive from it
lambdafs_namenode_deployments: "{{ __lambdafs_sized.namenode_deployments }}"
lambdafs_namenode_prune: false

# Behavior of the file systems that benchmarks depend on
lambdafs_random_http_percent: 1
lambdafs_straggler_mitigation: false
lambdafs_write_only_deployments: 2
lambdafs_access_time_precision_ms: 0
lambdafs_namenode_cache: false
lambdafs_hopsfs_cache: false
lambdafs_hopsfs_handlers: "{{ __lambdafs_sized.hopsfs_handlers }}"

# NDB, the metadata database
lambdafs_ndb_replicas: 2
lambdafs_ndb_database: "{{ __lambdafs_databases.lambdafs | default('vanilla_hopsfs') }}"
lambdafs_hopsfs_database: "{{ __lambdafs_databases.hopsfs | default(lambdafs_ndb_database) }}"
lambdafs_ndb_user: hops
lambdafs_ndb_password: ""

# Network
lambdafs_subnet_ids: []
lambdafs_vpc_id: ""
lambdafs_vpc_name: "{{ vpc_name | default('LambdaFS_VPC') }}"
lambdafs_vpc_cidr: 10.0.0.0/16
lambdafs_availability_zones: []
lambdafs_single_zone: true
lambdafs_public_subnet_cidrs:
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 0) }}"
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 1) }}"
lambdafs_private_subnet_cidrs:
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 8) }}"
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 9) }}"
lambdafs_nat_gateway: true
lambdafs_security_group_name: "{{ security_group_name | default('lambda-fs-security-group') }}"
lambdafs_operator_cidrs: >-
  {{ [] if user_public_ip | default('DEFAULT_VALUE', true) == 'DEFAULT_VALUE'
     else [user_public_ip ~ ('' if '/' in user_public_ip else '/32')] }}
lambdafs_operator_address_url: https://checkip.amazonaws.com
lambdafs_nat_gateway_timeout: 600

# SSH access to the VMs, and their host keys
lambdafs_connection: public
lambdafs_bastion: ""
lambdafs_host_keys: console
lambdafs_host_keys_timeout: 600
lambdafs_ssh_timeout: 300
lambdafs_key_name: "{{ ssh_keypair_name | default(lambdafs_cluster_name ~ '-key') }}"
lambdafs_ssh_user: ubuntu
lambdafs_ssh_private_key_file: "{{ ssh_key_path | default('~/.ssh/id_ed25519' | expanduser) }}"
lambdafs_ssh_public_key_file: "{{ lambdafs_ssh_private_key_file }}.pub"
lambdafs_ssh_public_key: ""
lambdafs_operator_keys: []

# VMs, by tier
lambdafs_instance_timeout: 600
lambdafs_root_volume_iops: 0
lambdafs_root_volume_throughput: 0
lambdafs_data_volume_iops: 0
lambdafs_data_volume_throughput: 0
lambdafs_zookeeper_count: "{{ num_lambda_fs_zk_vms | default(3) }}"
lambdafs_zookeeper_instance_type: >-
  {{ lambdafs_zk_instance_type | default(__lambdafs_sized.zookeeper_instance_type) }}
lambdafs_zookeeper_private_ips: >-
  {{ [] if 'subnet-' in lambdafs_subnet_ids | string else ['10.0.8.233', '10.0.4.113', '10.0.14.89'] }}
lambdafs_zookeeper_ami: ""
lambdafs_zookeeper_root_volume_gib: 32
lambdafs_zookeeper_data_volume_gib: 0

lambdafs_ndb_mgmd_count: 1
lambdafs_ndb_mgmd_instance_type: >-
  {{ ndb_manager_instance_type | default(__lambdafs_sized.ndb_mgmd_instance_type) }}
lambdafs_ndb_mgmd_private_ips: >-
  {{ ndb_mgm_private_ipv4 | default([] if 'subnet-' in lambdafs_subnet_ids | string else ['10.0.6.227']) }}
lambdafs_ndb_mgmd_ami: ""
lambdafs_ndb_mgmd_root_volume_gib: 32
lambdafs_ndb_mgmd_data_volume_gib: 0

lambdafs_ndb_datanode_count: "{{ num_ndb_datanodes | default(__lambdafs_sized.ndb_datanode_count) }}"
lambdafs_ndb_datanode_instance_type: >-
  {{ ndb_datanode_instance_type | default(__lambdafs_sized.ndb_datanode_instance_type) }}
lambdafs_ndb_datanode_private_ips: []
lambdafs_ndb_datanode_amis: []
lambdafs_ndb_datanode_root_volume_gib: 32
lambdafs_ndb_datanode_data_volume_gib: "{{ __lambdafs_sized.ndb_datanode_data_volume_gib }}"

lambdafs_ndb_sql_count: 0
lambdafs_ndb_sql_instance_type: "{{ __lambdafs_sized.ndb_sql_instance_type }}"
lambdafs_ndb_sql_private_ips: []
lambdafs_ndb_sql_ami: ""
lambdafs_ndb_sql_root_volume_gib: 32
lambdafs_ndb_sql_data_volume_gib: 0

lambdafs_driver_lambdafs_count: >-
  {{ 1 if create_lambda_fs_client_vm | default(true) | bool else groups['driver_lambdafs'] | default([]) | length }}
lambdafs_driver_lambdafs_instance_type: >-
  {{ lfs_client_vm_instance_type | default(__lambdafs_sized.driver_lambdafs_instance_type) }}
lambdafs_driver_lambdafs_private_ips: []
lambdafs_driver_lambdafs_ami: ""
lambdafs_driver_lambdafs_root_volume_gib: 64
lambdafs_driver_lambdafs_data_volume_gib: 0

lambdafs_driver_hopsfs_count: >-
  {{ 1 if create_hops_fs_client_vm | default(true) | bool else groups['driver_hopsfs'] | default([]) | length }}
lambdafs_driver_hopsfs_instance_type: >-
  {{ hopsfs_client_vm_instance_type | default(__lambdafs_sized.driver_hopsfs_instance_type) }}
lambdafs_driver_hopsfs_private_ips: []
lambdafs_driver_hopsfs_ami: ""
lambdafs_driver_hopsfs_root_volume_gib: 64
lambdafs_driver_hopsfs_data_volume_gib: 0

# Auto Scaling groups
lambdafs_spot: false

lambdafs_client_count: ""
lambdafs_client_max_count: 8
lambdafs_client_instance_type: >-
  {{ lfs_client_autoscaling_group_instance_type | default(__lambdafs_sized.client_instance_type) }}
lambdafs_client_ami: ""
lambdafs_client_root_volume_gib: 64

lambdafs_hopsfs_client_count: ""
lambdafs_hopsfs_client_max_count: 8
lambdafs_hopsfs_client_instance_type: >-
  {{ hopsfs_client_autoscaling_group_instance_type | default(__lambdafs_sized.hopsfs_client_instance_type) }}
lambdafs_hopsfs_client_ami: ""
lambdafs_hopsfs_client_root_volume_gib: 64

lambdafs_hopsfs_namenode_count: ""
lambdafs_hopsfs_namenode_max_count: 8
lambdafs_hopsfs_namenode_instance_type: >-
  {{ hopsfs_namenode_autoscaling_group_instance_type | default(__lambdafs_sized.hopsfs_namenode_instance_type) }}
lambdafs_hopsfs_namenode_ami: ""
lambdafs_hopsfs_namenode_root_volume_gib: 64

# EKS: the Kubernetes cluster that OpenWhisk runs on, and its two node groups
lambdafs_eks: "{{ create_eks_cluster | default(true) }}"
lambdafs_eks_cluster_name: >-
  {{ eks_cluster_name | default('lambda-fs-eks-cluster' if lambdafs_cluster_name == 'lambdafs'
                                else lambdafs_cluster_name ~ '-eks-cluster') }}
lambdafs_eks_version: auto
lambdafs_eks_endpoint_public: true
lambdafs_eks_endpoint_private: true
lambdafs_eks_endpoint_cidrs: [auto]
lambdafs_eks_logging: []
lambdafs_eks_authentication_mode: API_AND_CONFIG_MAP
lambdafs_eks_admins: []
lambdafs_eks_addon_versions: {}
lambdafs_eks_addon_conflicts: overwrite
lambdafs_eks_storage_class: gp3
lambdafs_eks_timeout: 1800
lambdafs_kubeconfig: "{{ lambdafs_state_dir }}/kubeconfig"

lambdafs_eks_core_count: "{{ num_openwhisk_core_vms | default(__lambdafs_sized.eks_core_count) }}"
lambdafs_eks_core_min_count: 0
lambdafs_eks_core_max_count: "{{ lambdafs_eks_core_count }}"
lambdafs_eks_core_instance_type: >-
  {{ openwhisk_core_instance_type | default(__lambdafs_sized.eks_core_instance_type) }}
lambdafs_eks_core_ami_type: AL2023_x86_64_STANDARD
lambdafs_eks_core_disk_gib: 64

lambdafs_eks_invoker_count: "{{ num_openwhisk_invoker_vms | default(__lambdafs_sized.eks_invoker_count) }}"
lambdafs_eks_invoker_min_count: 0
lambdafs_eks_invoker_max_count: "{{ lambdafs_eks_invoker_count }}"
lambdafs_eks_invoker_instance_type: >-
  {{ openwhisk_invoker_instance_type | default(__lambdafs_sized.eks_invoker_instance_type) }}
lambdafs_eks_invoker_ami_type: AL2023_x86_64_STANDARD
lambdafs_eks_invoker_disk_gib: "{{ __lambdafs_sized.eks_invoker_disk_gib }}"

# OpenWhisk, on the EKS cluster
lambdafs_openwhisk_namespace: openwhisk
lambdafs_openwhisk_release: owdev
