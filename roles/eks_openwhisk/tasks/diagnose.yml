---
# For the rescue section of a wait or probe; always fails
- name: Report the failure with the logs of OpenWhisk's crashed pods
  lambdafs.cluster._openwhisk_diagnosis:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    log_dir: "{{ __eks_openwhisk_log_dir }}"
    timeout: "{{ eks_openwhisk_probe_timeout }}"
    failure: "{{ __eks_openwhisk_failure | default(ansible_failed_result | lambdafs.cluster._failure_text) }}"
