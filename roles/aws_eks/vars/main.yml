---
# In check mode, the ID of a resource that does not exist yet
__aws_eks_placeholder_id: unmade
__aws_eks_partition: >-
  {{ 'aws-cn' if lambdafs_region is match('cn-') else 'aws-us-gov' if lambdafs_region is match('us-gov-') else 'aws' }}
__aws_eks_policies: "arn:{{ __aws_eks_partition }}:iam::aws:policy"

# IAM role names are global and limited to 64 characters
__aws_eks_role_name: "{{ lambdafs_cluster_name }}-{{ lambdafs_region }}-eks"
__aws_eks_roles:
  cluster:
    name: "{{ __aws_eks_role_name }}"
    description: "EKS cluster of cluster {{ lambdafs_cluster_name }}"
    trust:
      Version: "2012-10-17"
      Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: eks.amazonaws.com}}]
    policies:
      - "{{ __aws_eks_policies }}/AmazonEKSClusterPolicy"
  node:
    name: "{{ __aws_eks_role_name }}-node"
    description: "EKS node of cluster {{ lambdafs_cluster_name }}"
    trust:
      Version: "2012-10-17"
      Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: ec2.amazonaws.com}}]
    policies:
      - "{{ __aws_eks_policies }}/AmazonEKSWorkerNodePolicy"
      - "{{ __aws_eks_policies }}/AmazonEKS_CNI_Policy"
      - "{{ __aws_eks_policies }}/AmazonEC2ContainerRegistryReadOnly"
  driver:
    name: "{{ __aws_eks_role_name }}-csi"
    description: "EBS CSI driver of cluster {{ lambdafs_cluster_name }}"
    trust:
      Version: "2012-10-17"
      Statement:
        - Effect: Allow
          Action: sts:AssumeRoleWithWebIdentity
          Principal:
            Federated: "{{ __aws_eks_provider.provider.arn | default(__aws_eks_placeholder_id) }}"
          Condition:
            StringEquals: >-
              {{ {__aws_eks_issuer_name ~ ':aud': 'sts.amazonaws.com',
                  __aws_eks_issuer_name ~ ':sub': 'system:serviceaccount:kube-system:' ~ __aws_eks_driver_account} }}
    policies:
      - "{{ __aws_eks_policies }}/service-role/AmazonEBSCSIDriverPolicy"
__aws_eks_unbounded_roles: >-
  {{ __aws_eks_found_roles.roles | selectattr('path', 'eq', __lambdafs_iam_path) | rejectattr('boundary')
     if __aws_eks_found_roles.boundary_arn else [] }}
# Those of __aws_eks_wanted_roles that are missing or differ
__aws_eks_pending_roles: >-
  {{ __aws_eks_wanted_roles
     | lambdafs.cluster._iam_role_plan(__aws_eks_found_roles.roles, __aws_eks_found_roles.boundary_arn,
                                       __lambdafs_iam_path, __lambdafs_tags) }}
# ARNs of the existing and the new roles, by name
__aws_eks_arns: >-
  {{ __aws_eks_found_roles.roles | items2dict(key_name='name', value_name='arn')
     | combine(__aws_eks_created_arns | default({})) }}

# Reuses this run's earlier listing; the IDs of subnets and security groups do not change
__aws_eks_own: >-
  {{ __lambdafs_listed.eks_clusters | default([]) | selectattr('name', 'eq', lambdafs_eks_cluster_name) }}
__aws_eks_listed: "{{ __aws_eks_found.resources | default(__lambdafs_listed) }}"
__aws_eks_plan: >-
  {{ __aws_eks_listed.subnets
     | lambdafs.cluster._eks_cluster_plan(__aws_eks_listed.security_groups,
                                          __aws_eks_clusters.clusters | default(__aws_eks_own), __aws_eks_wanted) }}
__aws_eks_wanted:
  name: "{{ lambdafs_eks_cluster_name }}"
  version: "{{ lambdafs_eks_version }}"
  selected_version: "{{ _preflight_account.eks_version | default('') }}"
  upgrade_confirmed: "{{ confirm_eks_upgrade | default('') == lambdafs_cluster_name }}"
  cluster_name: "{{ lambdafs_cluster_name }}"
  project: "{{ lambdafs_project }}"
  region: "{{ lambdafs_region }}"
  public_cidrs: "{{ __lambdafs_public_subnet_cidrs }}"
  private_cidrs: "{{ __lambdafs_private_subnet_cidrs }}"
  subnet_ids: "{{ __lambdafs_subnet_ids }}"
  nat_gateway: "{{ lambdafs_nat_gateway | bool }}"
  security_group: "{{ lambdafs_security_group_name }}"
  endpoint_cidrs: "{{ __lambdafs_eks_endpoint_cidrs if lambdafs_eks_endpoint_public | bool else none }}"

# The state of the cluster after the wait
__aws_eks_live: "{{ __aws_eks_state.clusters | default(__aws_eks_was_active) | first | default({}) }}"
__aws_eks_was_active: >-
  {{ [_aws_eks_requested | default({})] | reject('changed') | selectattr('cluster.status', 'defined')
     | selectattr('cluster.status', 'eq', 'ACTIVE') | map(attribute='cluster') }}
# The security group that EKS creates for the control plane and the nodes
__aws_eks_node_group: "{{ __aws_eks_live.resources_vpc_config.cluster_security_group_id | default('') }}"
__aws_eks_issuer: "{{ __aws_eks_live.identity.oidc.issuer }}"
__aws_eks_issuer_name: "{{ __aws_eks_issuer | regex_replace('^https://', '') }}"
__aws_eks_has_entries: "{{ __aws_eks_live.access_config.authentication_mode | default('API') != 'CONFIG_MAP' }}"

__aws_eks_driver_account: ebs-csi-controller-sa
__aws_eks_addons:
  # The CNI would also give pods addresses from any other subnet of the VPC with the tag kubernetes.io/role/cni. Set only
  # before the cluster has nodes, because it replaces a configuration that the user has given the add-on
  vpc-cni: >-
    {{ {} if __aws_eks_found_groups.nodegroups | default([])
       else {'configuration_values': {'env': {'ENABLE_SUBNET_DISCOVERY': 'false'} } } }}
  kube-proxy: {}
  coredns: {}
  aws-ebs-csi-driver:
    service_account_role_arn: "{{ __aws_eks_arns[__aws_eks_roles.driver.name] | default(__aws_eks_placeholder_id) }}"
    # The teardown finds dynamically provisioned volumes by these tags
    configuration_values:
      controller:
        extraVolumeTags: "{{ __lambdafs_tags }}"

__aws_eks_groups:
  - name: core-nodes
    component: OpenWhiskCoreNode
    label: core
    single_zone: false
    has_one_volume_node: "{{ lambdafs_eks_core_count | int == 1 }}"
    count: "{{ lambdafs_eks_core_count }}"
    min_count: "{{ lambdafs_eks_core_min_count }}"
    max_count: "{{ lambdafs_eks_core_max_count }}"
    instance_type: "{{ lambdafs_eks_core_instance_type }}"
    ami_type: "{{ lambdafs_eks_core_ami_type }}"
    disk_gib: "{{ lambdafs_eks_core_disk_gib }}"
  - name: invoker-nodes
    component: OpenWhiskInvokerNode
    label: invoker
    single_zone: "{{ lambdafs_single_zone | bool }}"
    has_one_volume_node: false
    count: "{{ lambdafs_eks_invoker_count }}"
    min_count: "{{ lambdafs_eks_invoker_min_count }}"
    max_count: "{{ lambdafs_eks_invoker_max_count }}"
    instance_type: "{{ lambdafs_eks_invoker_instance_type }}"
    ami_type: "{{ lambdafs_eks_invoker_ami_type }}"
    disk_gib: "{{ lambdafs_eks_invoker_disk_gib }}"

__aws_eks_group_plan: "{{ __aws_eks_groups | lambdafs.cluster._node_group_plan(__aws_eks_found_groups.nodegroups) }}"
__aws_eks_size_report: "{{ __aws_eks_nodegroups | lambdafs.cluster._small_node_groups(__aws_eks_groups) }}"
# For the loops over node groups
__aws_eks_group_template: "{{ lambdafs_eks_cluster_name }}-{{ item.name }}"
__aws_eks_group_subnets: >-
  {{ item | lambdafs.cluster._node_group_subnets(__aws_eks_plan.node_subnets, __aws_eks_found_groups.nodegroups,
                                                 __aws_eks_placement.resources | default({})) }}
__aws_eks_group_tags: "{{ __lambdafs_tags | combine({'Component': item.component, 'Name': item.name}) }}"
__aws_eks_group_disk: {volume_size: "{{ item.disk_gib | int }}", volume_type: gp3, encrypted: true, delete_on_termination: true}
# Bottlerocket keeps containers on a second volume
__aws_eks_group_disks: >-
  {{ [{'device_name': '/dev/xvda', 'ebs': {'encrypted': true}}, {'device_name': '/dev/xvdb', 'ebs': __aws_eks_group_disk}]
     if item.ami_type is match('BOTTLEROCKET') else [{'device_name': '/dev/xvda', 'ebs': __aws_eks_group_disk}] }}

# Whether this run has applied the node groups, and all of them were active; and the same for the add-ons too
__aws_eks_groups_ready: >-
  {{ (__aws_eks_created_groups | default({})).results | default([]) | map(attribute='nodegroup.status', default='')
     | unique == ['ACTIVE'] }}
__aws_eks_ready: >-
  {{ __aws_eks_groups_ready
     and (__aws_eks_created_addons | default({})).results | default([]) | map(attribute='addon.status', default='')
         | unique == ['ACTIVE'] }}
__aws_eks_is_settled: >-
  {{ __aws_eks_ready and __aws_eks_created_groups is not changed and __aws_eks_created_addons is not changed }}
__aws_eks_node_problems: >-
  {{ __aws_eks_nodes.resources | lambdafs.cluster._node_problems(__aws_eks_nodegroups, kubeconfig=__lambdafs_kubeconfig) }}
# The most recently read state of the node groups
__aws_eks_nodegroups: >-
  {{ (__aws_eks_group_states | default({})).nodegroups
     | default(__aws_eks_created_groups.results | default([]) | map(attribute='nodegroup')) }}

# The credential plugin of the kubeconfig
__aws_eks_token_helper: "{{ __lambdafs_state_dir }}/eks_token"
__aws_eks_profile: "{{ lookup('ansible.builtin.env', 'AWS_PROFILE') }}"
__aws_eks_class:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: "{{ lambdafs_eks_storage_class }}"
    annotations:
      storageclass.kubernetes.io/is-default-class: "true"
  provisioner: ebs.csi.aws.com
  parameters:
    type: gp3
    encrypted: "true"
  volumeBindingMode: WaitForFirstConsumer
  reclaimPolicy: Delete
  allowVolumeExpansion: true
# Whether this run may have changed the EBS CSI driver or its role
__aws_eks_driver_changed: "{{ __aws_eks_created_addons is changed or __aws_eks_created_roles is defined }}"
__aws_eks_class_plan: "{{ __aws_eks_classes.resources | lambdafs.cluster._storage_class_plan(__aws_eks_class) }}"
__aws_eks_owner: {Cluster: "{{ lambdafs_cluster_name }}", Project: "{{ lambdafs_project }}"}
__aws_eks_stop_plan: "{{ __aws_eks_running.resources.eks_nodegroups | lambdafs.cluster._node_stop_plan }}"
__aws_eks_in_progress: [CREATING, UPDATING]
__aws_eks_retries: "{{ (lambdafs_eks_timeout | int) // 5 }}"
__aws_eks_check_name: lambdafs-volume-check
