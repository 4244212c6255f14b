---
# Runs on the control node, after main.yml; the API is called from eks_openwhisk_client
- name: Wait for the OpenWhisk API to respond
  ansible.builtin.import_tasks: wait_for_api.yml
  tags: [openwhisk, service, namenodes]

# The configuration is written before the actions are registered, because NameNodes read it at startup
- name: Write the NameNode configuration
  ansible.builtin.import_role:
    name: lambdafs.cluster.file_system
    tasks_from: namenode_config.yml
  when: __eks_openwhisk_responds and __lambdafs_ndb_mgmd_hosts | length > 0
  tags: [openwhisk, service, namenodes]

- name: Read the version of the NameNode configuration Secret
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_configuration }}"
  register: __eks_openwhisk_configured
  no_log: true
  when: __eks_openwhisk_responds and (_file_system_kept | default({})).result.metadata.resourceVersion is not defined
  tags: [openwhisk, service, namenodes]

- name: Register the NameNode deployments
  when: __eks_openwhisk_responds
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  tags: [openwhisk, service, namenodes]
  block:
    - name: Find and verify the NameNode jar
      ansible.builtin.import_tasks: jar.yml

    - name: List the registered NameNode deployments
      lambdafs.cluster.whisk_deployments_info:
        api_host: "{{ lambdafs_openwhisk_api_host }}"
        auth: "{{ __eks_openwhisk_keys.system }}"
        ca_file: "{{ __eks_openwhisk_ca }}"
        prefix: "{{ eks_openwhisk_namenode_prefix }}"
        key: "{{ _eks_openwhisk_namenode_key }}"
      register: _eks_openwhisk_registered

    - name: Check the number of registered NameNode deployments
      ansible.builtin.import_tasks: _check_surplus.yml
      vars:
        __eks_openwhisk_present: "{{ _eks_openwhisk_registered.deployments | map(attribute='name') }}"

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
          lambdafs.cluster/configuration: "{{ __eks_openwhisk_configuration_version }}"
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
  when: __eks_openwhisk_responds and __lambdafs_software_tags is defined and eks_openwhisk_namenode_jar is truthy
  tags: [openwhisk, service, namenodes]

- name: Stop the NameNodes that have an old jar, image or configuration
  ansible.builtin.import_tasks: stop_namenodes.yml
  tags: [openwhisk, service, namenodes]

- name: Finish the certificate rotation
  ansible.builtin.include_tasks:
    file: retire_certificates.yml
    apply:
      tags: [openwhisk, service, namenodes]
  when: __eks_openwhisk_has_old_certificates or _eks_openwhisk_renewing
  tags: [openwhisk, service, namenodes]
