---
- name: Create or update the EKS add-ons
  lambdafs.cluster.eks_addon:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    name: "{{ item }}"
    version: "{{ lambdafs_eks_addon_versions[item] | default(omit) }}"
    replace_failed: "{{ __aws_eks_owner }}"
    preserve: true # its pods keep running while a failed add-on is replaced
    resolve_conflicts: "{{ lambdafs_eks_addon_conflicts }}"
    service_account_role_arn: "{{ __aws_eks_addons[item].service_account_role_arn | default(omit) }}"
    configuration_values: "{{ __aws_eks_addons[item].configuration_values | default(omit) }}"
    tags: "{{ __lambdafs_tags }}"
    purge_tags: false
    wait: false
    wait_timeout: "{{ lambdafs_eks_timeout }}"
  loop: "{{ __aws_eks_addons | list }}"
  register: __aws_eks_created_addons

- name: List the existing node groups
  lambdafs.cluster.eks_nodegroup_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    names: "{{ __aws_eks_groups | map(attribute='name') }}"
  register: __aws_eks_found_groups

- name: Create the launch templates of new node groups
  amazon.aws.ec2_launch_template:
    region: "{{ lambdafs_region }}"
    template_name: "{{ __aws_eks_group_template }}"
    block_device_mappings: "{{ __aws_eks_group_disks }}"
    # One hop, so that actions cannot read the node's credentials
    metadata_options: {http_endpoint: enabled, http_tokens: required, http_put_response_hop_limit: 1}
    tag_specifications:
      - {resource_type: instance, tags: "{{ __aws_eks_group_tags }}"}
      - {resource_type: volume, tags: "{{ __aws_eks_group_tags }}"}
    tags: "{{ __aws_eks_group_tags | combine({'Name': __aws_eks_group_template}) }}"
    purge_tags: false
  loop: "{{ __aws_eks_group_plan.new }}" # AWS cannot add a launch template to an existing node group
  loop_control:
    label: "{{ item.name }}"

# OpenWhisk's own pods only prefer core nodes, and would be scheduled on invoker nodes that start earlier
- name: Start the core nodes of a stopped cluster first
  lambdafs.cluster.eks_nodegroup: &group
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
    version: "{{ __aws_eks_live.version | default(lambdafs_eks_version) }}"
    tags: "{{ __aws_eks_group_tags }}"
    purge_tags: false
    wait: false
    wait_timeout: "{{ lambdafs_eks_timeout }}"
  loop: "{{ __aws_eks_group_plan.stopped_core }}"
  loop_control:
    label: "{{ item.name }}"
  register: __aws_eks_core_started

- name: Check that EKS can launch the core nodes
  ansible.builtin.include_tasks:
    file: group_health.yml
    apply:
      tags: [configure]
  vars:
    __aws_eks_awaited: "{{ __aws_eks_core_started.results | map(attribute='item.name') }}"
  when: __aws_eks_core_started is changed and not ansible_check_mode

- name: Wait until the core nodes are ready
  kubernetes.core.k8s_info:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    kind: Node
  register: __aws_eks_core_nodes
  until: >-
    __aws_eks_core_nodes.resources | default([])
    | lambdafs.cluster.eks_node_problems(__aws_eks_core_started.results | map(attribute='nodegroup')) | length == 0
  retries: "{{ __aws_eks_retries }}"
  delay: 5
  when: __aws_eks_core_started is changed and not ansible_check_mode

- name: Create or update the node groups
  lambdafs.cluster.eks_nodegroup: *group
  loop: "{{ __aws_eks_groups }}"
  loop_control:
    label: "{{ item.name }}"
  register: __aws_eks_created_groups

- name: Warn that existing invoker nodes stay in their Availability Zones
  ansible.builtin.debug:
    msg: >-
      The node group {{ item.name }} spans several Availability Zones, expected one with lambdafs_single_zone. EKS cannot move
      it. To replace it, with downtime for λFS but no loss of data, run aws eks delete-nodegroup --region {{ lambdafs_region }}
      --cluster-name {{ lambdafs_eks_cluster_name }} --nodegroup-name {{ item.name }}, and then site.yml
  loop: "{{ __aws_eks_groups | selectattr('single_zone') }}"
  loop_control:
    label: "{{ item.name }}"
  when: __aws_eks_group_subnets | length > 1

- name: Check the sizes of the node groups
  ansible.builtin.import_tasks: check_sizes.yml
  vars:
    __aws_eks_nodegroups: "{{ __aws_eks_created_groups.results | map(attribute='nodegroup') }}"
  when: not ansible_check_mode
