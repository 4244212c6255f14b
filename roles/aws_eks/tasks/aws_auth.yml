---
- name: Read the aws-auth ConfigMap
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: ConfigMap
    namespace: kube-system
    name: aws-auth
  register: __aws_eks_auth

- name: Add the administrators to the aws-auth ConfigMap
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    definition:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: aws-auth
        namespace: kube-system
      data: >-
        {{ __aws_eks_auth.resources[0].data | default({}) | lambdafs.cluster._aws_auth_data(__lambdafs_eks_admins) }}
