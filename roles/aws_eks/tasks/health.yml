---
- name: Wait until the nodes and add-ons are ready
  lambdafs.cluster._eks_wait:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    nodegroups: "{{ __aws_eks_groups | map(attribute='name') }}"
    addons: "{{ __aws_eks_addons | list }}"
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    timeout: "{{ lambdafs_eks_timeout }}"
  register: __aws_eks_group_states
