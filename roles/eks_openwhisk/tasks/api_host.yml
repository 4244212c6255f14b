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
<<<<<<< HEAD
  when: __eks_openwhisk_has_cluster and not __eks_openwhisk_service_is_known
=======
  when:
    - __eks_openwhisk_has_cluster
    - >-
      __eks_openwhisk_cluster.services is not defined or _eks_openwhisk_release | default({}) is changed
      or not _eks_openwhisk_found_host
>>>>>>> 63bcd673 (Find the API's host in a run that skips the Helm release)

- name: Record the host name of the OpenWhisk API
  ansible.builtin.set_fact:
    lambdafs_openwhisk_api_host: "{{ eks_openwhisk_api_host or _eks_openwhisk_found_host }}" # noqa: var-naming[no-role-prefix]
