---
- name: Recover OpenWhisk
  block:
    - name: Restart the OpenWhisk pods that do not recover by themselves
      lambdafs.cluster._openwhisk_recover:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        release: "{{ lambdafs_openwhisk_release }}"
        # An invoker stores its health check action only at startup
        all_invokers: "{{ __eks_openwhisk_was_initialized }}"
        timeout: "{{ eks_openwhisk_probe_timeout }}"
      register: __eks_openwhisk_recovery
      when: __eks_openwhisk_has_cluster
  rescue:
    - name: Diagnose the failure
      ansible.builtin.import_tasks: diagnose.yml
