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

- name: Read the IAM roles of the EKS cluster
  lambdafs.cluster._iam_roles_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ __aws_eks_roles.cluster.name }}", "{{ __aws_eks_roles.node.name }}", "{{ __aws_eks_roles.driver.name }}"]
    boundary: "/{{ lambdafs_project }}/{{ __lambdafs_role_boundary }}"
  register: __aws_eks_found_roles

- name: Check the ownership and version of an existing EKS cluster, and the ownership of its IAM roles and kubeconfig
  ansible.builtin.assert:
    that: __aws_eks_problems | length == 0
    fail_msg: "{{ __aws_eks_problems | join('\n') }}"
    quiet: true
  vars:
    __aws_eks_problems: >-
      {{ [__aws_eks_plan.problem] | select + __lambdafs_kubeconfig_problems
         + __aws_eks_found_roles.roles | lambdafs.cluster._eks_role_ownership_problems(__lambdafs_iam_path) }}
