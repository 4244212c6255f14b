---
- name: Install or upgrade the OpenWhisk Helm release
  lambdafs.cluster.helm_release:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    release: "{{ lambdafs_openwhisk_release }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    chart: "{{ __eks_openwhisk_chart_path }}"
    repository: "{{ eks_openwhisk_chart_repository | lambdafs.cluster._or_empty }}"
    version: "{{ eks_openwhisk_chart_version | lambdafs.cluster._or_empty }}"
    checksum: "{{ eks_openwhisk_chart_checksum | lambdafs.cluster._or_empty }}"
    origin: "{{ _eks_openwhisk_git.after | default('') }}"
    json_files: "{{ __eks_openwhisk_json_files }}"
    objects: >-
      {{ [lambdafs_openwhisk_release | lambdafs.cluster._namenode_messages]
         + ([__eks_openwhisk_puller] if eks_openwhisk_image_pull_ahead | bool else [])
         + ([__eks_openwhisk_log_keeper] if eks_openwhisk_kept_logs_mb | int > 0 else []) + __eks_openwhisk_storage.objects }}
    node_volumes: "{{ __eks_openwhisk_storage.place or omit }}"
    # The chart cannot disable its install-packages Job, which needs GitHub and npm. Only event providers need those packages
    skip_templates: >-
      {{ [] if eks_openwhisk_event_providers | bool else ['install-packages-job.yaml', 'install-packages-cm.yaml'] }}
    # The plain HTTP port is published on AWS, where security groups protect it and the load balancer terminates TLS
    publish_http: "{{ __lambdafs_on_aws or __eks_openwhisk_values.whisk.ingress.type not in ['NodePort', 'LoadBalancer'] }}"
    recreate_services: "{{ [__eks_openwhisk_service] if __eks_openwhisk_must_recreate else [] }}"
    image_registry: "{{ eks_openwhisk_image_registry | lambdafs.cluster._or_empty }}"
    image_digests: "{{ __eks_openwhisk_image_digests }}"
    values: "{{ __eks_openwhisk_values | combine(__eks_openwhisk_storage.chart_values, recursive=true) }}"
    secret_values: "{{ __eks_openwhisk_keys | lambdafs.cluster._secret_values(__eks_openwhisk_registry_password) }}"
    first_values: "{{ eks_openwhisk_values | lambdafs.cluster._first_values }}"
    initialized: "{{ omit if __eks_openwhisk_database == 'unknown' else __eks_openwhisk_database == 'initialized' }}"
    timeout: "{{ eks_openwhisk_timeout }}"
    log_dir: "{{ __eks_openwhisk_log_dir }}"
  register: _eks_openwhisk_release
  check_mode: "{{ ansible_check_mode or __eks_openwhisk_preview }}"
  changed_when: _eks_openwhisk_release is changed and not __eks_openwhisk_preview
  when:
    - __eks_openwhisk_has_cluster
    - not (ansible_check_mode and _eks_openwhisk_git is changed)
