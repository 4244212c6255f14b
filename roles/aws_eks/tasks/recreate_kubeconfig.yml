---
# For a control node that has not run the eks stage, such as an AWX job. The state store has no kubeconfig
- name: Look up the endpoint of the EKS cluster
  lambdafs.cluster.eks_cluster_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ lambdafs_eks_cluster_name }}"]
  register: __aws_eks_existing

- name: Write the kubeconfig if the deployment owns the cluster
  ansible.builtin.import_tasks: kubeconfig.yml
  vars:
    __aws_eks_live: "{{ __aws_eks_existing.clusters | first | default({}) }}"
  when:
    - __aws_eks_live.status | default('') in ['ACTIVE', 'UPDATING']
    - __aws_eks_live.tags | combine(__aws_eks_owner) == __aws_eks_live.tags
