---
- name: Wait for the EKS cluster
  tags: [configure, health]
  block:
    - name: Wait until the EKS cluster is active
      lambdafs.cluster.eks_cluster_info:
        region: "{{ lambdafs_region }}"
        names: ["{{ lambdafs_eks_cluster_name }}"]
      register: __aws_eks_state
      until: >-
        __aws_eks_state is failed or ansible_check_mode
        or __aws_eks_state.clusters | rejectattr('status', 'in', __aws_eks_in_progress) is any
        or not (__aws_eks_state.clusters or _aws_eks_requested | default({}) is changed)
      retries: "{{ __aws_eks_retries }}"
      delay: 5
      when: __aws_eks_was_active | length == 0

    - name: Check that the EKS cluster became active
      ansible.builtin.assert:
        that: __aws_eks_live.status | default('absent') == 'ACTIVE'
        fail_msg: >-
          Found EKS cluster {{ lambdafs_eks_cluster_name }} {{ __aws_eks_live.status | default('absent') }}
          ({{ __aws_eks_live.health.issues | default([]) | map(attribute='message') | join('; ') or 'no reason given' }}),
          expected ACTIVE: fix the cause and run site.yml, which creates a missing cluster and replaces a failed one.
        quiet: true
      when: not ansible_check_mode

- name: Allow traffic between EKS nodes and VMs
  when: __aws_eks_node_group | length > 0
  tags: [configure]
  block:
    - name: Read the security groups of the VMs and EKS nodes
      amazon.aws.ec2_security_group_info:
        region: "{{ lambdafs_region }}"
        filters:
          group-id: ["{{ __aws_eks_plan.vm_group }}", "{{ __aws_eks_node_group }}"]
      register: __aws_eks_groups_read
      # A group that is not listed yet would get no rule
      until: __aws_eks_groups_read is failed or __aws_eks_groups_read.security_groups | length == 2 or ansible_check_mode
      retries: 24
      delay: 5

    - name: Add security group rules between EKS nodes and VMs
      lambdafs.cluster._aws_retry:
        module: amazon.aws.ec2_security_group
        region: "{{ lambdafs_region }}"
        group_id: "{{ item.group_id }}"
        name: "{{ item.group_name }}"
        description: "{{ item.description }}"
        vpc_id: "{{ item.vpc_id }}"
        rules: ["{{ item.rule }}"]
        # In the user's subnets, only these tags show the teardown that the nodes' group is the deployment's
        tags: "{{ __lambdafs_tags if __lambdafs_subnet_ids else omit }}"
        purge_rules: false
        purge_rules_egress: false
        purge_tags: false
      loop: >-
        {{ __aws_eks_groups_read.security_groups
           | lambdafs.cluster._eks_ingress_plan(__aws_eks_plan.vm_group, __aws_eks_node_group) }}
      loop_control:
        label: "{{ item.group_name }}"

- name: Set up IAM roles for service accounts
  when: __aws_eks_live | length > 0
  tags: [configure]
  block:
    - name: Create the IAM OIDC provider of the EKS cluster
      lambdafs.cluster.iam_oidc_provider:
        region: "{{ lambdafs_region }}"
        url: "{{ __aws_eks_issuer }}"
        tags: "{{ __lambdafs_tags | combine({'Region': lambdafs_region}) }}"
        purge_tags: false
      register: __aws_eks_provider

    - name: Create the IAM role for the EBS CSI driver's service account
      ansible.builtin.include_tasks: roles.yml
      when: __aws_eks_pending_roles | length > 0
      vars:
        __aws_eks_wanted_roles: ["{{ __aws_eks_roles.driver }}"]
