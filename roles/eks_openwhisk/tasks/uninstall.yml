---
# Runs on the control node, for a cluster that the user runs, while the state directory still exists
- name: Remove OpenWhisk and the NameNodes' logs from the Kubernetes cluster
  lambdafs.cluster._openwhisk_uninstall:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    directory: "{{ __eks_openwhisk_dir }}"
    certificate: "{{ __eks_openwhisk_certificate_path }}"
    confirmed: "{{ eks_openwhisk_confirm_new_cluster | lambdafs.cluster._or_empty }}"
    log_keeper: "{{ __eks_openwhisk_log_keeper }}"
    timeout: "{{ eks_openwhisk_pod_start_timeout }}"
  register: __eks_openwhisk_uninstalled

- name: Report what stays in the Kubernetes cluster
  ansible.builtin.debug:
    msg: "{{ __eks_openwhisk_uninstalled.remaining }}"
  when: __eks_openwhisk_uninstalled.remaining | length > 0
