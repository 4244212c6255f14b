---
- name: Validate the OpenWhisk settings
  ansible.builtin.assert:
    that: __eks_openwhisk_problems | length == 0
    fail_msg: "{{ __eks_openwhisk_problems | join('; ') }}"
    quiet: true
  vars:
    __eks_openwhisk_problems: >-
      {{ __lambdafs_blank_problems or __eks_openwhisk_given | lambdafs.cluster._openwhisk_settings_problems }}
    __eks_openwhisk_given:
      helm: "{{ __eks_openwhisk_helm.stdout | default('') if __eks_openwhisk_helm is defined else none }}"
      values: "{{ eks_openwhisk_values }}"
      keys:
        - "{{ eks_openwhisk_auth_system | lambdafs.cluster._or_empty }}"
        - "{{ eks_openwhisk_auth_guest | lambdafs.cluster._or_empty }}"
      tls_files: ["{{ __eks_openwhisk_tls_certificate_file }}", "{{ __eks_openwhisk_tls_key_file }}"]
      memory_mb: ["{{ eks_openwhisk_namenode_memory_mb | int }}", "{{ eks_openwhisk_memory_limits_mb.max | int }}"]
      concurrency: ["{{ eks_openwhisk_namenode_concurrency | int }}", "{{ eks_openwhisk_concurrency_limits.max | int }}"]
      jar: "{{ eks_openwhisk_namenode_jar | lambdafs.cluster._or_empty }}"
      checksum: "{{ eks_openwhisk_namenode_jar_checksum | lambdafs.cluster._or_empty }}"
      invoker: "{{ __eks_openwhisk_values.invoker }}"
      scheduler: "{{ __eks_openwhisk_values.scheduler.enabled }}"
      secret: "{{ __eks_openwhisk_configuration }}"
      jvm_options: "{{ __eks_openwhisk_jvm_options }}"
      environment: "{{ __eks_openwhisk_environment }}"
