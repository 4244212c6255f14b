---
# An invoker reads its Kubernetes token only at startup, and EKS rejects the token after 90 days
- name: List the OpenWhisk pods that may need a restart
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Pod
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    label_selectors: ["name in ({{ __eks_openwhisk_restarting | join(', ') }})"]
  no_log: true
  register: __eks_openwhisk_pods
  when: __eks_openwhisk_has_cluster

- name: Restart outdated OpenWhisk pods one at a time
  ansible.builtin.include_tasks: restart_pod.yml
  loop: >-
    {{ __eks_openwhisk_pods.resources | default([])
       | lambdafs.cluster._outdated_pods(__eks_openwhisk_oldest, __eks_openwhisk_invoker) }}
  loop_control:
    loop_var: __eks_openwhisk_old_pod
