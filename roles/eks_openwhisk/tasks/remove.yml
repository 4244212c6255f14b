---
# Runs on the control node before the EKS cluster is deleted, so that Kubernetes removes its load balancers and volumes
- name: Uninstall the OpenWhisk Helm release
  lambdafs.cluster.helm_release:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    release: "{{ lambdafs_openwhisk_release }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    state: absent
    timeout: "{{ eks_openwhisk_timeout }}"
  when: __eks_openwhisk_has_cluster

- name: Delete the OpenWhisk namespace and its PersistentVolumeClaims
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: absent
    api_version: v1
    kind: Namespace
    name: "{{ lambdafs_openwhisk_namespace }}"
    wait: true
    wait_timeout: "{{ eks_openwhisk_timeout }}"
  when: __eks_openwhisk_has_cluster

- name: List the Kubernetes nodes that run the EBS CSI driver
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Node
  register: __eks_openwhisk_driver_nodes
  when: __eks_openwhisk_has_cluster

# Without nodes, teardown deletes the volumes through EC2
- name: Wait for Kubernetes to delete OpenWhisk's PersistentVolumes
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: PersistentVolume
  vars:
    __eks_openwhisk_remaining_volumes: >-
      {{ __eks_openwhisk_volumes.resources | default([])
         | selectattr('spec.claimRef.namespace', 'defined')
         | selectattr('spec.claimRef.namespace', 'eq', lambdafs_openwhisk_namespace)
         | selectattr('spec.persistentVolumeReclaimPolicy', 'eq', 'Delete') | map(attribute='metadata.name') }}
  register: __eks_openwhisk_volumes
  retries: "{{ (eks_openwhisk_timeout | int / 5) | round(0, 'ceil') | int }}"
  delay: 5
  until: ansible_check_mode or __eks_openwhisk_remaining_volumes | length == 0
  when: __eks_openwhisk_has_cluster and __eks_openwhisk_driver_nodes.resources | length > 0
