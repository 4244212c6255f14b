---
- name: Ask for the add-ons
  lambdafs.cluster.eks_addon:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    name: "{{ item }}"
    version: "{{ lambdafs_eks_addon_versions[item] | default(omit) }}"
    resolve_conflicts: "{{ lambdafs_eks_addon_conflicts }}"
    service_account_role_arn: "{{ __aws_eks_addons[item].service_account_role_arn | default(omit) }}"
    configuration_values: "{{ __aws_eks_addons[item].configuration_values | default(omit) }}"
    tags: "{{ __lambdafs_tags }}"
    purge_tags: false
    wait: false
    wait_timeout: "{{ lambdafs_eks_timeout }}"
  loop: "{{ __aws_eks_addons | list }}"
  register: __aws_eks_addons_made

- name: Ask for the node groups
  lambdafs.cluster.eks_nodegroup:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    name: "{{ item.name }}"
    node_role: "{{ __aws_eks_arns[__aws_eks_roles.node.name] | default(__aws_eks_unmade) }}"
    subnets: "{{ __aws_eks_node_subnets }}"
    instance_types: ["{{ item.instance_type }}"]
    ami_type: "{{ item.ami_type }}"
    disk_size: "{{ item.disk_gib }}"
    min_size: "{{ item.min_count }}"
    max_size: "{{ item.max_count }}"
    desired_size: "{{ item.count }}"
    desired_size_tag: DesiredSize
    labels:
      openwhisk-role: "{{ item.label }}"
    version: "{{ __aws_eks_live.version | default(lambdafs_eks_version) }}"
    tags: "{{ __lambdafs_tags | combine({'Component': item.component, 'Name': item.name}) }}"
    purge_tags: false
    wait: false
    wait_timeout: "{{ lambdafs_eks_timeout }}"
  loop: "{{ __aws_eks_groups }}"
  loop_control:
    label: "{{ item.name }}"
  register: __aws_eks_groups_made
