---
- name: List the deployment's subnets and security groups
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [subnets, security_groups]
  register: __aws_eks_found
  when: not __lambdafs_has_network

- name: Look up the EKS cluster
  lambdafs.cluster.eks_cluster_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ lambdafs_eks_cluster_name }}"]
  register: __aws_eks_clusters
  when: __aws_eks_own | length == 0

- name: Check the ownership and the Kubernetes version of an existing EKS cluster
  ansible.builtin.assert:
    that: __aws_eks_plan.problem | length == 0
    fail_msg: "{{ __aws_eks_plan.problem }}"
    quiet: true

- name: Read the IAM roles of the EKS cluster
  lambdafs.cluster.iam_roles_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ __aws_eks_roles.cluster.name }}", "{{ __aws_eks_roles.node.name }}", "{{ __aws_eks_roles.driver.name }}"]
    boundary: "/{{ lambdafs_project }}/{{ __lambdafs_role_boundary }}"
  register: __aws_eks_found_roles

- name: Check that existing IAM roles belong to this deployment
  ansible.builtin.assert:
    that: __aws_eks_foreign_roles | length == 0
    fail_msg: >-
      Found the IAM roles {{ __aws_eks_foreign_roles | join(', ') }}, expected none of those names outside the path
      {{ __lambdafs_iam_path }}: choose another lambdafs_cluster_name.
    quiet: true
  vars:
    __aws_eks_foreign_roles: >-
      {{ __aws_eks_found_roles.roles | rejectattr('path', 'eq', __lambdafs_iam_path) | map(attribute='arn') }}
