---
- name: Inspect OpenWhisk's Kubernetes objects and database
  lambdafs.cluster._openwhisk_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    node_group: "{{ __eks_openwhisk_invoker_group }}"
    timeout: "{{ eks_openwhisk_timeout }}"
  register: __eks_openwhisk_cluster
  when: __eks_openwhisk_has_cluster
