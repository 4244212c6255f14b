---
- name: Apply lambdafs_tags to all resources
  lambdafs.cluster._deployment_tags:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    group_name: "{{ lambdafs_security_group_name }}"
    parameter_path: "{{ __state_path if lambdafs_state_store == 'parameter_store' else '' }}"
    tags: "{{ __lambdafs_tags }}"
  when: >-
    __lambdafs_user_tags | length > 0
    or __lambdafs_security_group.tags | default({}) | lambdafs.cluster._removed_tags(__lambdafs_tags) | length > 0
