---
# Paths on the control node. Tasks read these instead of the settings
__zookeeper_archive: "{{ zookeeper_archive | lambdafs.cluster._local_source(playbook_dir) }}"

# The ensemble according to the inventory. It needs no facts, so --limit works
__zookeeper_servers: >-
  {{ zookeeper_hosts | lambdafs.cluster.zookeeper_servers(
       hostvars, zookeeper_first_server_id,
       {'client': zookeeper_client_port, 'quorum': zookeeper_quorum_port, 'election': zookeeper_election_port}) }}
# The keys that zookeeper_info accepts; keep_keys is slow, because it parses its documentation for each server
_zookeeper_queries: >-
  {{ __zookeeper_servers | map('dict2items') | map('selectattr', 'key', 'in', ['name', 'host', 'port']) | map('items2dict') }}
# The servers that remain after zookeeper_leaving_hosts are removed
__zookeeper_remaining: "{{ __zookeeper_servers | rejectattr('name', 'in', zookeeper_leaving_hosts) }}"
_zookeeper_own: "{{ __zookeeper_servers | selectattr('name', '==', inventory_hostname) | first }}"
__zookeeper_owner: >-
  {{ 'root' if ansible_check_mode and not _zookeeper_server.user_exists else zookeeper_user }}
__zookeeper_owner_group: >-
  {{ 'root' if ansible_check_mode and not _zookeeper_server.user_exists else zookeeper_group }}

__zookeeper_method: "{{ 'archive' if zookeeper_install_method == 'auto' and __zookeeper_archive else zookeeper_install_method }}"

# The archive unpacks into a directory of the same name
__zookeeper_archive_name: "{{ __zookeeper_archive | basename | regex_replace('\\.tar\\.gz$', '') }}"
__zookeeper_archive_home: "{{ zookeeper_archive_dir }}/{{ __zookeeper_archive_name }}"

# Only missing packages are installed; none is upgraded
__zookeeper_missing_packages: >-
  {{ (['zookeeper', 'libslf4j-java']
      if _zookeeper_server.method == 'package' and not _zookeeper_server.installed else [])
     + ([] if _zookeeper_server.java else ['default-jre-headless'])
     + ([] if _zookeeper_server.kazoo else ['python3-kazoo']) }}

# The APT cache of a new host may be empty
__zookeeper_package_unknown: >-
  {{ _zookeeper_server.method == 'package' and not _zookeeper_server.installed
     and _zookeeper_server.version | length == 0 and _zookeeper_server.apt }}

# Debian's package creates the user zookeeper
__zookeeper_needs_user: >-
  {{ not _zookeeper_server.user_exists
     and (_zookeeper_server.method != 'package' or zookeeper_user != 'zookeeper') }}

# Whether there is nothing to install
_zookeeper_complete: >-
  {{ _zookeeper_server.installed and __zookeeper_missing_packages | length == 0 and not __zookeeper_needs_user }}

__zookeeper_java: "{{ _zookeeper_server.java or '/usr/bin/java' }}"
__zookeeper_heap_mb: >-
  {{ zookeeper_heap_mb | int or [4000, _zookeeper_server.memory_mb // 2] | min }}
__zookeeper_exporter: /usr/local/lib/lambdafs/zookeeper_exporter.py
__zookeeper_use_exporter: "{{ zookeeper_metrics | bool and not _zookeeper_server.prometheus_provider }}"
__zookeeper_unit:
  path: /etc/systemd/system/zookeeper.service
  content: "{{ lookup('ansible.builtin.template', 'zookeeper.service.j2') }}"
  mode: "0644"
__zookeeper_exporter_files:
  - path: "{{ __zookeeper_exporter }}"
    content: "{{ lookup('ansible.builtin.file', __zookeeper_exporter | basename, rstrip=false) }}"
    mode: "0644"
  - path: /etc/systemd/system/zookeeper-exporter.service
    content: "{{ lookup('ansible.builtin.template', 'zookeeper-exporter.service.j2') }}"
    mode: "0644"
__zookeeper_files: >-
  {{ [__lambdafs_needrestart, __zookeeper_unit] + (__zookeeper_exporter_files if __zookeeper_use_exporter else []) }}
__zookeeper_metrics_settings:
  metricsProvider.className: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
  metricsProvider.httpPort: "{{ zookeeper_metrics_port }}"
  metricsProvider.exportJvmInfo: true

# The role depends on these, so zookeeper_extra_settings must not override them
__zookeeper_fixed_settings:
  reconfigEnabled: true
  standaloneEnabled: false
__zookeeper_common_settings: >-
  {{ zookeeper_extra_settings
     | combine({
         'tickTime': zookeeper_tick_time,
         'initLimit': zookeeper_init_limit,
         'syncLimit': zookeeper_sync_limit,
         'dataDir': zookeeper_data_dir,
         'dataLogDir': zookeeper_data_log_dir,
         'maxClientCnxns': zookeeper_max_client_connections,
         'admin.serverPort': zookeeper_admin_port,
         'autopurge.snapRetainCount': zookeeper_autopurge_snapshots,
         'autopurge.purgeInterval': zookeeper_autopurge_interval,
         '4lw.commands.whitelist': zookeeper_four_letter_words,
       },
       {'admin.serverAddress': __lambdafs_listen_address} if __lambdafs_listen_address else {},
       __zookeeper_fixed_settings) }}
__zookeeper_expected:
  settings: "{{ __zookeeper_common_settings }}"
  prometheus_settings: "{{ __zookeeper_metrics_settings if zookeeper_metrics | bool else {} }}"
  server_id: "{{ _zookeeper_own.id }}"
  super_password_file: "{{ zookeeper_super_password_file }}"
  group: "{{ zookeeper_group }}"
__zookeeper_settings: >-
  {{ __zookeeper_common_settings
     | combine(__zookeeper_expected.prometheus_settings if _zookeeper_server.prometheus_provider else {}) }}

__zookeeper_hosts: >-
  {{ ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {
       'state': '_zookeeper_server', 'config_written': '__zookeeper_configured', 'units_written': '__zookeeper_units',
       'was_established': '__zookeeper_is_established', 'needs_restart': '__zookeeper_restart_pending'}) }}
__zookeeper_plan: >-
  {{ __zookeeper_servers
     | lambdafs.cluster._zookeeper_plan(__zookeeper_hosts, _zookeeper_live | default({}), zookeeper_metrics | bool) }}
__zookeeper_configure_steps:
  inspect: "{{ not (_zookeeper_server.installed and _zookeeper_server.user_exists and _zookeeper_server.java) }}"
  zoo_cfg: "{{ not _zookeeper_server.configured | default(false) }}"
  units: "{{ __zookeeper_files | lambdafs.cluster.differing_files(_zookeeper_server.fingerprints) | length > 0 }}"
# The server on which the membership is changed
__zookeeper_member: "{{ __zookeeper_plan.member_hosts | first | default(inventory_hostname) }}"
__zookeeper_steps: "{{ __zookeeper_plan.steps }}"
__zookeeper_serves: "{{ inventory_hostname in __zookeeper_plan.serving }}"
