---
- name: Check that OpenWhisk runs actions
  block:
    - name: Invoke a test action on OpenWhisk
      lambdafs.cluster.whisk_probe:
        api_host: "{{ lambdafs_openwhisk_api_host }}"
        auth: "{{ __eks_openwhisk_keys.system }}"
        ca_file: "{{ __eks_openwhisk_ca }}"
        invokers: "{{ eks_openwhisk_invoker_replicas }}"
        timeout: "{{ eks_openwhisk_probe_timeout }}"
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"
      when: __eks_openwhisk_responds
  rescue:
    - name: Diagnose the failure
      ansible.builtin.import_tasks: diagnose.yml
