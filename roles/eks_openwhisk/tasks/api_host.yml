---
- name: Wait for the address of the OpenWhisk API
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Service
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_service }}"
  register: __eks_openwhisk_balancer
  retries: "{{ (eks_openwhisk_load_balancer_timeout | int / 5) | round(0, 'ceil') | int }}"
  delay: 5
  until: ansible_check_mode or (eks_openwhisk_api_host or _eks_openwhisk_found_host) | length > 0
  when:
    - __eks_openwhisk_has_cluster
    - >-
      __eks_openwhisk_cluster.services is not defined or _eks_openwhisk_release | default({}) is changed
      or not _eks_openwhisk_found_host

- name: Record the host name of the OpenWhisk API
  ansible.builtin.set_fact:
    lambdafs_openwhisk_api_host: "{{ eks_openwhisk_api_host or _eks_openwhisk_found_host }}" # noqa: var-naming[no-role-prefix]
