---
# Runs on the control node, after list_deployments.yml; the API is called from eks_openwhisk_client
- name: Read the version of the NameNode configuration Secret
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_configuration }}"
  register: __eks_openwhisk_configured
  no_log: true
  when: __eks_openwhisk_responds and (_file_system_kept | default({})).result.metadata.resourceVersion is not defined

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
  when: __eks_openwhisk_responds
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  block:
    - name: Find and verify the NameNode jar
      ansible.builtin.import_tasks: jar.yml

    - name: Give the clients the key before the NameNodes require it
      ansible.builtin.include_tasks: send_namenode_key.yml
      when: _eks_openwhisk_namenode_key is truthy and _eks_openwhisk_registered.deployments | rejectattr('requires_key') is any

    - name: Register the NameNode deployments
      lambdafs.cluster.whisk_deployments:
        api_host: "{{ lambdafs_openwhisk_api_host }}"
        auth: "{{ __eks_openwhisk_keys.system }}"
        ca_file: "{{ __eks_openwhisk_ca }}"
        namespace: whisk.system
        count: "{{ eks_openwhisk_namenodes }}"
        prefix: "{{ eks_openwhisk_namenode_prefix }}"
        prune: "{{ eks_openwhisk_namenode_prune }}"
        jar: "{{ _driver_vm_jar.jar }}"
        main_class: "{{ eks_openwhisk_namenode_main }}"
        kind: "{{ eks_openwhisk_namenode_kind }}"
        memory: "{{ eks_openwhisk_namenode_memory_mb }}"
        concurrency: "{{ __eks_openwhisk_concurrency }}"
        timeout: "{{ eks_openwhisk_namenode_timeout_ms }}"
        log_limit: "{{ eks_openwhisk_namenode_logs_mb }}"
        key: "{{ _eks_openwhisk_namenode_key }}"
        # A new configuration or limit updates the action, which marks the running NameNodes as outdated
        annotations:
          lambdafs.cluster/configuration: >-
            {{ [__eks_openwhisk_configuration_version, __eks_openwhisk_environment_version] | select | join(', ') }}
          lambdafs.cluster/limits: "{{ _eks_openwhisk_capacity.queue.limits.values() | unique | join(', ') }}"
      register: __eks_openwhisk_registration
      when: _driver_vm_jar.jar | length > 0

- name: Record the NameNode jar
  lambdafs.cluster._deployment_software:
    region: "{{ lambdafs_region }}"
    store: "{{ __lambdafs_records }}"
    files:
      eks_openwhisk_namenode_jar:
        source: "{{ __eks_openwhisk_jar.source }}"
        checksum: "sha256:{{ __eks_openwhisk_jar.checksum or _driver_vm_jar.checksum }}"
    known_tags: "{{ __eks_openwhisk_jar.known_tags }}"
  no_log: true # a URL may have a login
  when: __eks_openwhisk_responds and __lambdafs_software_tags is defined and eks_openwhisk_namenode_jar is truthy

- name: Stop the NameNodes that have an old jar, image or configuration
  ansible.builtin.import_tasks: stop_namenodes.yml
