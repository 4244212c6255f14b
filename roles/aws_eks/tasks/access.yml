---
- name: Give further principals access by access entries
  lambdafs.cluster.eks_access_entry:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    principal_arn: "{{ item }}"
    policies:
      - policy_arn: "arn:{{ __aws_eks_partition }}:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy"
    tags: "{{ __lambdafs_tags }}"
    purge_tags: false
  loop: "{{ __lambdafs_eks_admins }}"
  when: __aws_eks_has_entries

- name: List the access entries, less the one that EKS keeps for the nodes
  lambdafs.cluster.eks_access_entry_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    policies: false
    exclude: ["{{ __aws_eks_arns[__aws_eks_roles.node.name] | default(__aws_eks_unmade) }}"]
  register: __aws_eks_entries
  when: __aws_eks_has_entries

- name: Take access from principals that lambdafs_eks_admins no longer names
  lambdafs.cluster.eks_access_entry:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    principal_arn: "{{ item }}"
    state: absent
  loop: >-
    {{ __aws_eks_entries.access_entries | default([])
       | selectattr('tags.Cluster', 'defined') | selectattr('tags.Cluster', 'eq', lambdafs_cluster_name)
       | map(attribute='principal_arn') | difference(__lambdafs_eks_admins) }}
  when: __aws_eks_has_entries

- name: Give further principals access by the ConfigMap aws-auth
  ansible.builtin.include_tasks: aws_auth.yml
  when:
    - not __aws_eks_has_entries
    - __lambdafs_eks_admins | length > 0
