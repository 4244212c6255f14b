---
# Helm chart
eks_openwhisk_chart: helm/openwhisk
eks_openwhisk_chart_git: https://github.com/Scusemua/openwhisk-deploy-kube.git
eks_openwhisk_chart_git_version: fd0576db87a1520921e231014ce1d89c9eb278c4
eks_openwhisk_chart_repository: ""
eks_openwhisk_chart_version: ""
eks_openwhisk_chart_checksum: ""
eks_openwhisk_values: {}
eks_openwhisk_timeout: 1800

# A Kubernetes cluster of your own
eks_openwhisk_confirm_new_cluster: ""

# Container images
eks_openwhisk_image_check: "{{ eks_openwhisk_chart_git is truthy }}"
eks_openwhisk_image_check_timeout: 30
eks_openwhisk_image_registry: ""
eks_openwhisk_image_digests: {}
eks_openwhisk_image_pull_ahead: true

# API access
eks_openwhisk_client: "{{ groups['driver_lambdafs'] | default([]) | first | default('localhost') }}"
eks_openwhisk_ingress_type: LoadBalancer
eks_openwhisk_internal: true
eks_openwhisk_source_cidrs: []
eks_openwhisk_api_host: ""
eks_openwhisk_load_balancer_timeout: 600
eks_openwhisk_probe_timeout: 600
eks_openwhisk_tls_names: []
eks_openwhisk_tls_certificate_file: ""
eks_openwhisk_tls_chain_file: ""
eks_openwhisk_tls_key_file: ""
eks_openwhisk_tls_days: 3650
eks_openwhisk_iam_certificate: true

# Credentials; empty ones are generated once
eks_openwhisk_auth_system: ""
eks_openwhisk_auth_guest: ""
eks_openwhisk_database_password: ""

# OpenWhisk limits
eks_openwhisk_memory_limits_mb: {min: 128, std: 256, max: 45000}
eks_openwhisk_time_limits_ms: {min: 50, std: 120000, max: 600000}
eks_openwhisk_log_limits_mb: {min: 0, std: 15, max: 15}
eks_openwhisk_concurrency_limits: {min: 1, std: 1, max: 100}
eks_openwhisk_invocations_per_minute: 999999
eks_openwhisk_concurrent_invocations: 999999

# Runtimes
eks_openwhisk_runtimes:
  namenode:
    - kind: generic-namenode:10
      default: true
      deprecated: false
      requireMain: true
      image: {prefix: scusemua, name: java8action, tag: latest}
      attached: {attachmentName: jarfile, attachmentType: application/java-archive}

# Invokers
eks_openwhisk_invoker_image: openwhisk/invoker:ef725a6
eks_openwhisk_invoker_replicas: 1
eks_openwhisk_invoker_heap_mb: 2048
eks_openwhisk_invoker_days: 60
eks_openwhisk_restart_asked: 0
eks_openwhisk_invoker_options: >-
  -Dwhisk.spi.LogStoreProvider=org.apache.openwhisk.core.containerpool.logging.LogDriverLogStoreProvider
eks_openwhisk_concurrency: true
eks_openwhisk_pool_memory_mb: 0
eks_openwhisk_idle_container: 60 minutes
eks_openwhisk_pause_grace: 10 seconds
eks_openwhisk_pod_start_timeout: 300
eks_openwhisk_kept_logs_mb: 1024

# Other OpenWhisk services
eks_openwhisk_controller_replicas: 1
eks_openwhisk_controller_heap_mb: 2048
eks_openwhisk_nginx_replicas: 1
eks_openwhisk_scheduler: false
eks_openwhisk_event_providers: false
eks_openwhisk_persistence: true
eks_openwhisk_storage_class: ""
eks_openwhisk_volume_sizes_mib: {db: 16000, kafka: 8196, etcd: 1024, zookeeper: 256, redis: 256}
eks_openwhisk_affinity: true
eks_openwhisk_core_label: core
eks_openwhisk_invoker_label: invoker

# The NameNode deployments, one action each
eks_openwhisk_namenodes: "{{ lambdafs_namenode_deployments }}"
eks_openwhisk_namenode_prefix: namenode
eks_openwhisk_namenode_jar: ""
eks_openwhisk_namenode_jar_checksum: ""
eks_openwhisk_namenode_main: org.apache.hadoop.hdfs.serverless.OpenWhiskHandler
eks_openwhisk_namenode_kind: generic-namenode:10
eks_openwhisk_namenode_memory_mb: "{{ __lambdafs_sized.namenode_memory_mb }}"
eks_openwhisk_namenode_jvm_options: []
eks_openwhisk_namenode_millicpus: "{{ __lambdafs_sized.namenode_millicpus }}"
eks_openwhisk_namenode_concurrency: 0
eks_openwhisk_namenode_limit: 0
eks_openwhisk_namenode_write_limit: 0
eks_openwhisk_namenode_timeout_ms: 120000
eks_openwhisk_namenode_logs_mb: 15
eks_openwhisk_namenode_prune: "{{ lambdafs_namenode_prune }}"
