---
__zookeeper_files:
  needrestart: "{{ __lambdafs_needrestart }}"
  unit: {template: zookeeper.service.j2, path: /etc/systemd/system/zookeeper.service}
  # With zookeeper_metrics, for a release without the metrics provider
  exporter: {copy: zookeeper_exporter.py, path: /usr/local/lib/lambdafs/zookeeper_exporter.py}
  exporter_unit: {template: zookeeper-exporter.service.j2, path: /etc/systemd/system/zookeeper-exporter.service}

# wanted_files() in plugins/module_utils/zookeeper/files.py builds zoo.cfg from these keys, and zoo.cfg.dynamic and myid
__zookeeper_zoo_cfg:
  general:
    tickTime: {setting: zookeeper_tick_time}
    initLimit: {setting: zookeeper_init_limit}
    syncLimit: {setting: zookeeper_sync_limit}
    dataDir: {setting: zookeeper_data_dir}
    dataLogDir: {setting: zookeeper_data_log_dir}
    maxClientCnxns: {setting: zookeeper_max_client_connections}
    admin.serverPort: {setting: zookeeper_admin_port}
    # The AdminServer gives the configuration to anyone, and no other host uses it
    admin.serverAddress: "{{ zookeeper_extra_settings['admin.serverAddress'] | default('127.0.0.1') }}"
    autopurge.snapRetainCount: {setting: zookeeper_autopurge_snapshots}
    autopurge.purgeInterval: {setting: zookeeper_autopurge_interval}
    4lw.commands.whitelist: {setting: zookeeper_four_letter_words}
  fixed: # the role depends on these, so it rejects them in zookeeper_extra_settings
    reconfigEnabled: true
    standaloneEnabled: false
  metrics: # with zookeeper_metrics, for a release that includes the provider
    metricsProvider.className: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.httpHost: "{{ __lambdafs_listen_address or omit }}"
    metricsProvider.httpPort: {setting: zookeeper_metrics_port}
    metricsProvider.exportJvmInfo: true

# The ensemble according to the inventory. It needs no facts and no plan, so --limit works
__zookeeper_servers: >-
  {{ zookeeper_hosts | lambdafs.cluster._describe_servers(
       hostvars, zookeeper_first_server_id,
       {'client': zookeeper_client_port, 'quorum': zookeeper_quorum_port, 'election': zookeeper_election_port}) }}
# The servers, with only the keys that zookeeper_info accepts. keep_keys is slow: it parses its documentation for each server
_zookeeper_queries: >-
  {{ __zookeeper_servers | map('dict2items') | map('selectattr', 'key', 'in', ['name', 'host', 'port']) | map('items2dict') }}
# The servers that remain after zookeeper_leaving_hosts are removed
__zookeeper_remaining: "{{ __zookeeper_servers | rejectattr('name', 'in', zookeeper_leaving_hosts) }}"
_zookeeper_own: "{{ __zookeeper_servers | selectattr('name', '==', inventory_hostname) | first }}"

# The plan for all servers of the play, given the latest status of the ensemble
__zookeeper_tier: >-
  {{ __zookeeper_servers | lambdafs.cluster._zookeeper_tier_plan(
       ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {
         'plan': '_zookeeper_plan', 'was_established': '__zookeeper_is_established',
         'needs_restart': '__zookeeper_restart_pending'}),
       _zookeeper_live | default({}), zookeeper_metrics | bool) }}
__zookeeper_steps: "{{ __zookeeper_tier.steps }}"
__zookeeper_serves: "{{ inventory_hostname in __zookeeper_tier.serving }}"
# The server on which the membership is changed
__zookeeper_member: "{{ __zookeeper_tier.member_hosts | first | default(inventory_hostname) }}"
# The server on which the znodes are read and written. In check mode, a new host has neither a server nor the client library
__zookeeper_tree_server: >-
  {{ __zookeeper_servers
     | selectattr('name', '==', __zookeeper_member if ansible_check_mode else inventory_hostname) | first }}
