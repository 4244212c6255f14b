---
# For the node groups in __aws_eks_applied
- name: Create or update the node groups
  lambdafs.cluster.eks_nodegroup:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    name: "{{ item.name }}"
    node_role: "{{ __aws_eks_arns[__aws_eks_roles.node.name] | default(__aws_eks_placeholder_id) }}"
    subnets: "{{ __aws_eks_group_subnets }}"
    instance_types: ["{{ item.instance_type }}"]
    ami_type: "{{ item.ami_type }}"
    disk_size: "{{ item.disk_gib }}"
    launch_template: "{{ __aws_eks_group_template }}"
    min_size: "{{ item.min_count }}"
    max_size: "{{ item.max_count }}"
    desired_size: "{{ item.count }}"
    desired_size_tag: DesiredSize
    replace_failed: "{{ __aws_eks_owner }}"
    restore_size: "{{ _aws_eks_restores_sizes | default(false) }}"
    labels:
      openwhisk-role: "{{ item.label }}"
    # Without it, a new group gets the cluster's version and an existing one keeps its nodes
    version: "{{ omit if lambdafs_eks_version == 'auto' else __aws_eks_live.version | default(lambdafs_eks_version) }}"
    tags: "{{ __aws_eks_group_tags }}"
    purge_tags: false
    wait: false
    wait_timeout: "{{ lambdafs_eks_timeout }}"
  loop: "{{ __aws_eks_applied }}"
  loop_control:
    label: "{{ item.name }}"
  register: __aws_eks_created_groups
