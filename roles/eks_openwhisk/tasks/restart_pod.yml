---
- name: Delete the OpenWhisk pod (an invoker's NameNodes stop with it)
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: absent
    api_version: v1
    kind: Pod
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_old_pod }}"
  no_log: true

- name: Check the replacement pod
  block:
    - name: Wait for the replacement pod to become ready
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Pod
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        name: "{{ __eks_openwhisk_old_pod }}"
      no_log: true
      register: __eks_openwhisk_successor
      retries: "{{ (eks_openwhisk_timeout | int / 5) | round(0, 'ceil') | int }}"
      delay: 5
      until: >-
        __eks_openwhisk_successor.resources | default([])
        | lambdafs.cluster._has_replacement(__eks_openwhisk_pods.resources)
      when: not ansible_check_mode
  rescue:
    - name: Diagnose the failure
      ansible.builtin.import_tasks: diagnose.yml
      vars:
        __eks_openwhisk_failure: "pod {{ __eks_openwhisk_old_pod }} is not ready {{ eks_openwhisk_timeout }} s after its restart"

# An invoker's pod is ready before the invoker has started. Until the old heartbeat expires, the controller counts it as healthy,
# and another invoker could answer the test action
- name: Wait until the last heartbeat of the old invoker has expired
  ansible.builtin.wait_for:
    timeout: 10
  when:
    - __eks_openwhisk_responds and eks_openwhisk_invoker_replicas | int > 1
    - __eks_openwhisk_invoker in __eks_openwhisk_old_pod

# main.yml restarts pods before the API can be called: its address may be unknown, and the driver may lack a new certificate.
# The test action then runs later, in verify.yml or restart_namenodes.yml
- name: Wait for the OpenWhisk API to respond
  ansible.builtin.import_tasks: wait_for_api.yml
  when: __eks_openwhisk_responds

- name: Invoke a test action
  ansible.builtin.import_tasks: test_action.yml
