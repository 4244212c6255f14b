---
# The user's kubeconfig can switch to another cluster at any time, even during a run. On AWS, the role aws_eks writes the file
- name: Check that the kubeconfig selects the deployment's Kubernetes cluster
  lambdafs.cluster._openwhisk_cluster_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    directory: "{{ __eks_openwhisk_dir }}"
    certificate: "{{ __eks_openwhisk_certificate_path }}"
    confirmed: "{{ eks_openwhisk_confirm_new_cluster | lambdafs.cluster._or_empty }}"
    timeout: "{{ eks_openwhisk_timeout }}"
  register: __eks_openwhisk_identified
  when: not __lambdafs_on_aws
