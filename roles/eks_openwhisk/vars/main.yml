---
# Paths on the control node. Tasks read these instead of the settings
__eks_openwhisk_chart_git: "{{ eks_openwhisk_chart_git | lambdafs.cluster._local_source }}"
__eks_openwhisk_given_chart: >-
  {{ eks_openwhisk_chart if eks_openwhisk_chart_git or eks_openwhisk_chart_repository
     else eks_openwhisk_chart | lambdafs.cluster._local_source }}
__eks_openwhisk_tls_certificate_file: "{{ eks_openwhisk_tls_certificate_file | lambdafs.cluster._local_path }}"
__eks_openwhisk_tls_chain_file: "{{ eks_openwhisk_tls_chain_file | lambdafs.cluster._local_path }}"
__eks_openwhisk_tls_key_file: "{{ eks_openwhisk_tls_key_file | lambdafs.cluster._local_path }}"

__eks_openwhisk_dir: "{{ __lambdafs_state_dir }}/openwhisk"
__eks_openwhisk_log_dir: "{{ __lambdafs_state_dir }}/support"
__eks_openwhisk_keys_file: "{{ __eks_openwhisk_dir }}/keys.json"
__eks_openwhisk_checkout: "{{ __eks_openwhisk_dir }}/chart"
# A delegated task inherits the `connection: local` of its play unless it names another one or the inventory does
__eks_openwhisk_client_connection: "{{ 'local' if eks_openwhisk_client == 'localhost' else 'ssh' }}"

# The certificate is the user's own or self-signed. The drivers get a copy
_eks_openwhisk_own_certificate: "{{ __eks_openwhisk_tls_certificate_file | length > 0 }}"
__eks_openwhisk_key_path: "{{ __eks_openwhisk_tls_key_file or __eks_openwhisk_dir ~ '/tls.key' }}"
__eks_openwhisk_certificate_path: "{{ __eks_openwhisk_tls_certificate_file or __eks_openwhisk_dir ~ '/tls.crt' }}"
__eks_openwhisk_chain: >-
  {{ lookup('ansible.builtin.file', __eks_openwhisk_certificate_path, rstrip=false)
     ~ (lookup('ansible.builtin.file', __eks_openwhisk_tls_chain_file, rstrip=false) if __eks_openwhisk_tls_chain_file else '') }}
__eks_openwhisk_new_tls_key: false
# Whether the self-signed certificate exists and is current, so that the tasks that generate it can be skipped
__eks_openwhisk_certificate_is_current: >-
  {{ __eks_openwhisk_key_path is file and __eks_openwhisk_certificate_path is file
     and lookup('ansible.builtin.file', __eks_openwhisk_certificate_path) | community.crypto.x509_certificate_info
         | lambdafs.cluster._certificate_is_current(
             lookup('ansible.builtin.file', __eks_openwhisk_key_path) | community.crypto.openssl_privatekey_info,
             __eks_openwhisk_names) }}
# The old certificate during a rotation: clients trust both until the load balancer serves the new one
__eks_openwhisk_previous_path: "{{ __eks_openwhisk_dir }}/tls.crt.earlier"
__eks_openwhisk_previous: >-
  {{ lookup('ansible.builtin.file', __eks_openwhisk_previous_path, rstrip=false) if __eks_openwhisk_previous_path is file
     else '' }}
_eks_openwhisk_renewing: >-
  {{ not _eks_openwhisk_own_certificate and __eks_openwhisk_previous is match('-----BEGIN')
     and __eks_openwhisk_previous != __eks_openwhisk_chain }}
# Whether this run found IAM certificates that the current one replaces
__eks_openwhisk_has_old_certificates: "{{ __eks_openwhisk_iam.certificate.others | default([]) | length > 0 }}"
__eks_openwhisk_vm_ca: /etc/lambdafs/openwhisk.crt
__eks_openwhisk_ca: >-
  {{ __eks_openwhisk_certificate_path if eks_openwhisk_client == 'localhost' else __eks_openwhisk_vm_ca }}
# In check mode before the first run, there is no certificate yet and the API's host name may be unknown
__eks_openwhisk_client_access:
  ca_file: "{{ __eks_openwhisk_vm_ca }}"
  certificate: "{{ __eks_openwhisk_chain if not ansible_check_mode or __eks_openwhisk_certificate_path is exists else none }}"
  old_certificate: "{{ __eks_openwhisk_previous if _eks_openwhisk_renewing else '' }}"
  user: "{{ lambdafs_ssh_user }}"
  group: "{{ __lambdafs_ssh_group }}"
  home: "{{ __lambdafs_ssh_home }}"
  wskprops: >-
    {{ lookup('ansible.builtin.template', 'wskprops.j2')
       if __eks_openwhisk_facts.lambdafs_openwhisk_api_host | default('') | length > 0 else none }}
__eks_openwhisk_facts: "{{ hostvars['localhost'] }}"
__eks_openwhisk_configuration: "{{ lambdafs_openwhisk_release }}-namenode-config"
# The role file_system registers the version when it writes the configuration
__eks_openwhisk_configuration_version: >-
  {{ _file_system_kept.result.metadata.resourceVersion
     | default(__eks_openwhisk_configured.resources[0].metadata.resourceVersion) | default('') }}
__eks_openwhisk_environment: "{{ lambdafs_openwhisk_release }}-namenode-env"
__eks_openwhisk_environment_version: >-
  {{ __eks_openwhisk_stored_environment.result.metadata.resourceVersion | default('') if __eks_openwhisk_jvm_options else '' }}
__eks_openwhisk_jvm_options: >-
  {{ [eks_openwhisk_namenode_jvm_options, _eks_openwhisk_temporary.jvm_options | default([])] | flatten | join(' ') | trim }}
__eks_openwhisk_service: "{{ lambdafs_openwhisk_release }}-nginx"
__eks_openwhisk_names: >-
  {{ eks_openwhisk_tls_names
     | lambdafs.cluster._certificate_names(__eks_openwhisk_service, lambdafs_openwhisk_namespace, lambdafs_region,
                                           __eks_openwhisk_api_address or __eks_openwhisk_kept_addresses) }}
# The API's IP address, once this run knows it, and the IP addresses in the certificate
__eks_openwhisk_api_address: "{{ lambdafs_openwhisk_api_host | default('') | lambdafs.cluster._address_in }}"
__eks_openwhisk_certified: >-
  {{ lookup('ansible.builtin.file', __eks_openwhisk_certificate_path) | community.crypto.x509_certificate_info
     | lambdafs.cluster._certified_addresses if __eks_openwhisk_certificate_path is file else [] }}
# Until then, the certificate keeps the address that the Service has, but none that eks_openwhisk_tls_names used to list.
# The only address of a node port's certificate is the API's, so the nodes are not queried for it
__eks_openwhisk_kept_addresses: >-
  {{ __eks_openwhisk_certified
     if __eks_openwhisk_certified | length
        <= __eks_openwhisk_services | map(attribute='spec.type') | select('eq', 'NodePort') | length
        or not __eks_openwhisk_present_host
     else __eks_openwhisk_present_host | lambdafs.cluster._address_in | intersect(__eks_openwhisk_certified) }}
__eks_openwhisk_present_host: "{{ eks_openwhisk_api_host or _eks_openwhisk_found_host }}"
__eks_openwhisk_iam_prefix: "{{ lambdafs_cluster_name }}-{{ lambdafs_region }}-openwhisk"

# Values of the release
__eks_openwhisk_settings:
  release: "{{ lambdafs_openwhisk_release }}"
  namespace: "{{ lambdafs_openwhisk_namespace }}"
  api_host_name: "{{ eks_openwhisk_api_host | lambdafs.cluster._or_empty }}"
  ingress_type: "{{ eks_openwhisk_ingress_type }}"
  internal: "{{ eks_openwhisk_internal | bool }}"
  source_cidrs: "{{ __eks_openwhisk_sources }}"
  subnets: "{{ __eks_openwhisk_callers.resources.subnets | default([]) }}"
  certificate_arn: "{{ __eks_openwhisk_iam.certificate.arn | default('') }}"
  tags: "{{ __lambdafs_tags }}"
  memory_limits_mb: "{{ eks_openwhisk_memory_limits_mb }}"
  time_limits_ms: "{{ eks_openwhisk_time_limits_ms }}"
  log_limits_mb: "{{ eks_openwhisk_log_limits_mb }}"
  concurrency_limits: "{{ eks_openwhisk_concurrency_limits }}"
  invocations_per_minute: "{{ eks_openwhisk_invocations_per_minute | int }}"
  concurrent_invocations: "{{ eks_openwhisk_concurrent_invocations | int }}"
  invoker_image: "{{ eks_openwhisk_invoker_image }}"
  invoker_replicas: "{{ eks_openwhisk_invoker_replicas | int }}"
  invoker_heap_mb: "{{ eks_openwhisk_invoker_heap_mb | int }}"
  invoker_options: "{{ eks_openwhisk_invoker_options }}"
  concurrency: "{{ eks_openwhisk_concurrency | bool }}"
  pool_memory_mb: "{{ eks_openwhisk_pool_memory_mb | int or _eks_openwhisk_capacity.pool_memory_mb | default(0) }}"
  idle_container: "{{ eks_openwhisk_idle_container }}"
  pause_grace: "{{ eks_openwhisk_pause_grace }}"
  pod_start_timeout: "{{ eks_openwhisk_pod_start_timeout | int }}"
  namenode_memory_mb: "{{ eks_openwhisk_namenode_memory_mb | int }}"
  namenode_millicpus: "{{ eks_openwhisk_namenode_millicpus | int }}"
  # queue_values in module_utils/openwhisk/queue.py builds haproxy.cfg from these two
  queue: "{{ _eks_openwhisk_capacity.queue | default(none) }}"
  namenode_timeout_ms: "{{ eks_openwhisk_namenode_timeout_ms | int }}"
  controller_replicas: "{{ eks_openwhisk_controller_replicas | int }}"
  controller_heap_mb: "{{ eks_openwhisk_controller_heap_mb | int }}"
  nginx_replicas: "{{ eks_openwhisk_nginx_replicas | int }}"
  scheduler: "{{ eks_openwhisk_scheduler | bool }}"
  event_providers: "{{ eks_openwhisk_event_providers | bool }}"
  persistence: "{{ eks_openwhisk_persistence | bool }}"
  storage_class: "{{ eks_openwhisk_storage_class | lambdafs.cluster._or_empty }}"
  volume_sizes_mib: "{{ eks_openwhisk_volume_sizes_mib }}"
  affinity: "{{ eks_openwhisk_affinity | bool }}"
  has_labeled_nodes: "{{ __lambdafs_on_aws or eks_openwhisk_affinity | bool }}"
  node_selector: "{{ _eks_openwhisk_capacity.node_selector | default({}) }}"
  dns: "{{ __eks_openwhisk_identified.dns | default('') }}"
  core_label: "{{ eks_openwhisk_core_label }}"
  invoker_label: "{{ eks_openwhisk_invoker_label }}"
  image_registry: "{{ eks_openwhisk_image_registry | lambdafs.cluster._or_empty }}"
  image_digests: "{{ __eks_openwhisk_image_digests }}"
  docker_registry: "{{ __eks_openwhisk_docker_registry }}"
  images_pinned: >-
    {{ eks_openwhisk_runtimes
      | lambdafs.cluster._is_pinned(eks_openwhisk_namenode_kind, __eks_openwhisk_image_digests) }}
__eks_openwhisk_docker_registry: "{{ eks_openwhisk_values.docker.registry | default({}) }}"
# The registry's password is passed in secret_values, because modules log the ordinary values
__eks_openwhisk_registry_password: "{{ __eks_openwhisk_docker_registry.password | default('', true) | string }}"
# The digests of the runtimes' images. Whoever owns a tag can move it, so only upgrade.yml follows it
__eks_openwhisk_follows_tags: "{{ __lambdafs_scope.playbook | default('') == 'upgrade' }}"
__eks_openwhisk_digest_sources:
  registry: "{{ eks_openwhisk_image_registry | lambdafs.cluster._or_empty }}"
  findings: "{{ __eks_openwhisk_images.images | default([]) }}"
  installed: "{{ __eks_openwhisk_cluster.runtime_images | default([]) }}"
  docker_registry: "{{ __eks_openwhisk_docker_registry }}"
__eks_openwhisk_kept_digests: >-
  {{ eks_openwhisk_runtimes | lambdafs.cluster._image_digests(**__eks_openwhisk_digest_sources)
     | combine(eks_openwhisk_image_digests) }}
__eks_openwhisk_newest_digests: >-
  {{ (eks_openwhisk_runtimes | lambdafs.cluster._image_digests(follows_tags=true, **__eks_openwhisk_digest_sources)
      if eks_openwhisk_image_check | bool else {})
     | combine(eks_openwhisk_image_digests) }}
__eks_openwhisk_image_digests: >-
  {{ __eks_openwhisk_newest_digests if __eks_openwhisk_follows_tags else __eks_openwhisk_kept_digests }}
__eks_openwhisk_moved_images: >-
  {{ __eks_openwhisk_newest_digests | dict2items | reject('in', __eks_openwhisk_kept_digests | dict2items)
     | map(attribute='key') }}
__eks_openwhisk_values: >-
  {{ __eks_openwhisk_settings | lambdafs.cluster._openwhisk_values(eks_openwhisk_values)
     | lambdafs.cluster._plain_values }}
__eks_openwhisk_sources: >-
  {{ __eks_openwhisk_callers.resources | default({})
     | lambdafs.cluster._source_ranges(eks_openwhisk_source_cidrs | lambdafs.cluster._as_list, eks_openwhisk_internal | bool) }}
__eks_openwhisk_puller: >-
  {{ eks_openwhisk_runtimes | lambdafs.cluster._image_puller(__eks_openwhisk_settings) }}
__eks_openwhisk_log_keeper: >-
  {{ __eks_openwhisk_settings
     | lambdafs.cluster._log_keeper(lookup('ansible.builtin.file', 'keep_logs.sh'), eks_openwhisk_kept_logs_mb | int,
                                              eks_openwhisk_values.busybox | default({})) }}
__eks_openwhisk_json_files:
  - name: runtimes-lambdafs.json
    base: runtimes.json
    leave_out: [stemCells] # prewarmed containers would take capacity from the NameNodes
    content:
      runtimes: "{{ eks_openwhisk_runtimes }}"
__eks_openwhisk_chart_path: >-
  {{ __eks_openwhisk_checkout ~ '/' ~ __eks_openwhisk_given_chart if __eks_openwhisk_chart_git
     else __eks_openwhisk_given_chart }}

# The state of the cluster, as read by inspect.yml and inspect_cluster.yml
__eks_openwhisk_has_cluster: "{{ __lambdafs_kubeconfig is file }}"
__eks_openwhisk_live: "{{ __eks_openwhisk_secrets.resources | default([]) | lambdafs.cluster._installed_keys }}"
__eks_openwhisk_database: "{{ __eks_openwhisk_cluster.database | default('unknown') }}"
# Where the volumes are stored; see storage_plan in module_utils/openwhisk/storage.py
__eks_openwhisk_storage_facts: "{{ __eks_openwhisk_cluster.storage }}"
__eks_openwhisk_storage: "{{ __eks_openwhisk_storage_facts | lambdafs.cluster._storage_plan(__eks_openwhisk_storage_inputs) }}"
__eks_openwhisk_storage_inputs:
  persistence: "{{ eks_openwhisk_persistence | bool }}"
  storage_class: "{{ eks_openwhisk_storage_class | lambdafs.cluster._or_empty }}"
  k8s: "{{ eks_openwhisk_values.k8s | default({}, true) }}"
  affinity: "{{ __eks_openwhisk_values.affinity }}"
  on_aws: "{{ __lambdafs_on_aws }}"
  kubeconfig: "{{ __lambdafs_kubeconfig }}"
  namespace: "{{ lambdafs_openwhisk_namespace }}"
  release: "{{ lambdafs_openwhisk_release }}"
  key: "{{ __eks_openwhisk_keys.system }}"
  keeper: "{{ __eks_openwhisk_log_keeper }}"
  prefix: "{{ eks_openwhisk_namenode_prefix }}"
  record: "{{ __eks_openwhisk_identified.record.content | default('{}') }}"
__eks_openwhisk_found_empty: "{{ __eks_openwhisk_recovery.database | default('') == 'empty' }}"
__eks_openwhisk_was_initialized: false
__eks_openwhisk_tls_data:
  tls.crt: "{{ __eks_openwhisk_chain | b64encode }}"
  tls.key: "{{ lookup('ansible.builtin.file', __eks_openwhisk_key_path, rstrip=false) | b64encode }}"
__eks_openwhisk_tls_differs: >-
  {{ __eks_openwhisk_certificate_path is file
     and (__eks_openwhisk_tls_data.values() | join | hash('sha256') != __eks_openwhisk_cluster.tls_sha256)
         | lambdafs.cluster._or_forced }}
__eks_openwhisk_saved_keys: >-
  {{ lookup('ansible.builtin.file', __eks_openwhisk_keys_file) | from_json if __eks_openwhisk_keys_file is file else {} }}
__eks_openwhisk_invoker: "{{ lambdafs_openwhisk_release }}-invoker"
# StatefulSets whose pods are restarted when they are too old or predate a requested restart
__eks_openwhisk_restarting: ["{{ __eks_openwhisk_invoker }}"]
__eks_openwhisk_oldest: >-
  {{ now().timestamp()
     | lambdafs.cluster._restart_cutoff(eks_openwhisk_invoker_days | int, eks_openwhisk_restart_asked | int) }}
__eks_openwhisk_has_old_invokers: >-
  {{ __eks_openwhisk_cluster.invokers_created | select('lt', __eks_openwhisk_oldest) | length > 0 }}
# Nodes that can run an invoker
__eks_openwhisk_free_nodes: >-
  {{ __eks_openwhisk_nodes.resources
     | lambdafs.cluster._invoker_nodes(eks_openwhisk_invoker_label, __eks_openwhisk_invoker_group) }}
# The status of the newest revision, as read by list_release.yml; empty without a release
__eks_openwhisk_release_status: >-
  {{ _eks_openwhisk_listed_releases.stdout | from_json | map(attribute='status') | first | default('') }}
# Whether the upgrade is only previewed
__eks_openwhisk_preview: false
# The API's Service, as last read
__eks_openwhisk_services: "{{ __eks_openwhisk_balancer.resources | default(__eks_openwhisk_cluster.services) | default([]) }}"
__eks_openwhisk_must_recreate: >-
  {{ __eks_openwhisk_cluster.services is defined and __eks_openwhisk_cluster.services
     | lambdafs.cluster._scheme_problem(__eks_openwhisk_values.whisk.ingress) | length > 0 }}
_eks_openwhisk_found_host: >-
  {{ __eks_openwhisk_services | lambdafs.cluster._openwhisk_api_host(__eks_openwhisk_listed) }}
# Each key is a query that Ansible runs only when the key is read. A rerun on AWS reads none
__eks_openwhisk_listed:
  nodes: "{{ query('kubernetes.core.k8s', kind='Node', kubeconfig=__lambdafs_kubeconfig) }}"
  events: >-
    {{ query('kubernetes.core.k8s', kind='Event', namespace=lambdafs_openwhisk_namespace, kubeconfig=__lambdafs_kubeconfig) }}
  certified: "{{ __eks_openwhisk_certified }}"
  subnet: "{{ lambdafs_subnet | lambdafs.cluster._or_empty }}"
# The EKS node group whose nodes the role labels
__eks_openwhisk_invoker_group: "{{ 'invoker-nodes' if __lambdafs_on_aws else '' }}"

# The NameNode deployments
# NDB's API slots that are left for λFS's NameNodes. Each NameNode of either system takes one
__eks_openwhisk_api_slots: >-
  {{ (lambdafs_ndb_sql_count | int or lambdafs_ndb_mgmd_count | int)
     | lambdafs.cluster._ndb_api_slots(ndb_mgmd_reserved_datanodes | default(none))
     - lambdafs_hopsfs_namenode_count | lambdafs.cluster._or_empty | int }}
__eks_openwhisk_concurrency: >-
  {{ (_eks_openwhisk_capacity if _eks_openwhisk_release.has_queue | default(false) else __eks_openwhisk_cluster.queue)
     | default({})
     | lambdafs.cluster._action_concurrency(eks_openwhisk_namenode_concurrency | int,
                                               eks_openwhisk_concurrency_limits.max | int) }}
__eks_openwhisk_responds: "{{ (__eks_openwhisk_api.status | default(0)) == 200 }}"
_eks_openwhisk_jar_is_url: "{{ eks_openwhisk_namenode_jar | lambdafs.cluster._or_empty is match('https?://') }}"
__eks_openwhisk_wanted: >-
  {{ range(eks_openwhisk_namenodes | int) | map('regex_replace', '^', eks_openwhisk_namenode_prefix) }}
