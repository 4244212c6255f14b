---
- name: Create the add-ons that nodes need to become ready
  ansible.builtin.import_tasks: addons.yml
  vars:
    __aws_eks_applied_addons: [vpc-cni, kube-proxy]
  when: not ansible_check_mode # reported with the other add-ons

- name: Find the Availability Zone of the volumes that a single core node must attach
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [subnets, volumes]
    user_subnets: true
  register: __aws_eks_placement
  when: __aws_eks_group_plan.new | selectattr('has_one_volume_node') | length > 0

- name: Create the launch templates of new node groups
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_launch_template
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
  ansible.builtin.import_tasks: node_groups.yml
  vars:
    __aws_eks_applied: "{{ __aws_eks_group_plan.stopped_core }}"

- name: Wait until the core nodes are ready
  lambdafs.cluster._eks_wait:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    nodegroups: "{{ __aws_eks_created_groups.results | map(attribute='item.name') }}"
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    timeout: "{{ lambdafs_eks_timeout }}"
  when: __aws_eks_created_groups is changed and not ansible_check_mode
