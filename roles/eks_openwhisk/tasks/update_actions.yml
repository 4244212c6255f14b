---
# Runs after prepare_actions.yml. A rollback sets __eks_openwhisk_restored to the saved jar

# Unlike JAVA_TOOL_OPTIONS, this variable overrides the image's command line
- name: Store the NameNodes' JVM options in a Kubernetes Secret
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: "{{ 'present' if __eks_openwhisk_jvm_options else 'absent' }}"
    definition:
      apiVersion: v1
      kind: Secret
      type: Opaque
      metadata:
        name: "{{ __eks_openwhisk_environment }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
      data:
        _JAVA_OPTIONS: "{{ __eks_openwhisk_jvm_options | b64encode }}"
  register: __eks_openwhisk_stored_environment
  no_log: true
  diff: false
  when: __eks_openwhisk_responds

- name: Register the NameNode deployments
  lambdafs.cluster.whisk_deployments:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    auth: "{{ __eks_openwhisk_keys.system }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    namespace: whisk.system
    count: "{{ eks_openwhisk_namenodes }}"
    prefix: "{{ eks_openwhisk_namenode_prefix }}"
    prune: "{{ eks_openwhisk_namenode_prune }}"
    jar: "{{ __eks_openwhisk_restored.jar | default(_eks_openwhisk_temporary.jar) | default(_driver_vm_jar.jar) }}"
    main_class: "{{ __eks_openwhisk_restored.main_class | default(eks_openwhisk_namenode_main) }}"
    kind: "{{ __eks_openwhisk_restored.kind | default(eks_openwhisk_namenode_kind) }}"
    memory: "{{ eks_openwhisk_namenode_memory_mb }}"
    concurrency: "{{ __eks_openwhisk_concurrency }}"
    timeout: "{{ eks_openwhisk_namenode_timeout_ms }}"
    log_limit: "{{ eks_openwhisk_namenode_logs_mb }}"
    key: "{{ _eks_openwhisk_namenode_key }}"
    # A new configuration or limit updates the action, which marks the running NameNodes as outdated
    annotations:
      lambdafs.cluster/configuration: >-
        {{ [__eks_openwhisk_configuration_version, __eks_openwhisk_environment_version, __eks_openwhisk_replaced_at | default('')]
           | select | join(', ') }}
      lambdafs.cluster/limits: "{{ _eks_openwhisk_capacity.queue.limits.values() | unique | join(', ') }}"
      # For verify.yml, because NameNodes keep their cache when only the configuration changes
      lambdafs.cluster/cache: "{{ __lambdafs_namenode_cache or omit }}"
  register: __eks_openwhisk_registration
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  when: __eks_openwhisk_responds and _driver_vm_jar.jar | length > 0
