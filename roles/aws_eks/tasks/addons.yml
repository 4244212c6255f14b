---
# For the add-ons in __aws_eks_applied_addons, or all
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
  loop: "{{ __aws_eks_applied_addons | default(__aws_eks_addons | list) }}"
  register: __aws_eks_created_addons
