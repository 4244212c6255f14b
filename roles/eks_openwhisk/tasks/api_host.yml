---
- name: Find the address of the OpenWhisk API
  block:
    - name: Wait for the address of the OpenWhisk API
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Service
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        name: "{{ __eks_openwhisk_service }}"
      register: __eks_openwhisk_balancer
      retries: "{{ (eks_openwhisk_load_balancer_timeout | int / 5) | round(0, 'ceil') | int }}"
      delay: 5
      until: >-
        not __eks_openwhisk_lacks_host
        or __eks_openwhisk_balancer.resources is defined
           and __eks_openwhisk_services | lambdafs.cluster._rollout_is_refused(__eks_openwhisk_listed.events)
      failed_when: __eks_openwhisk_balancer is failed or __eks_openwhisk_lacks_host
      vars:
        __eks_openwhisk_lacks_host: "{{ not (ansible_check_mode or eks_openwhisk_api_host or _eks_openwhisk_found_host) }}"
      when:
        - __eks_openwhisk_has_cluster
        - >-
          __eks_openwhisk_cluster.services is not defined or _eks_openwhisk_release | default({}) is changed
          or not _eks_openwhisk_found_host
  rescue:
    - name: Diagnose the failure
      ansible.builtin.import_tasks: diagnose.yml
      vars:
        __eks_openwhisk_failure: >-
          {{ 'the Service ' ~ __eks_openwhisk_service ~ ' has no address, expected that of a load balancer or node'
             if __eks_openwhisk_balancer.resources is defined else ansible_failed_result | lambdafs.cluster._failure_text }}

- name: Record the host name of the OpenWhisk API
  ansible.builtin.set_fact:
    lambdafs_openwhisk_api_host: "{{ eks_openwhisk_api_host or _eks_openwhisk_found_host }}" # noqa: var-naming[no-role-prefix]
