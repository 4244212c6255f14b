---
- name: Collect Kubernetes' objects, events and logs
  lambdafs.cluster._openwhisk_diagnostics_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    max_bytes: "{{ __support_bundle_share }}"
    timeout: "{{ __support_bundle_seconds }}"
  register: __support_bundle_found
  failed_when: false # the bundle lists it
  connection: local
  no_log: true
