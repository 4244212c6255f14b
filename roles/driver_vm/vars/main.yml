---
# Paths on the control node. Tasks read these instead of the settings
__driver_vm_ssh_key: "{{ driver_vm_ssh_key | lambdafs.cluster._local_path }}"

# Paths on the host. They are defined after inspect.yml, and other roles use them too
driver_vm_hadoop_home: "{{ _driver_vm_found.hadoop_home }}"
driver_vm_conf_dir: "{{ driver_vm_hadoop_home }}/etc/hadoop"
driver_vm_java_home: "{{ _driver_vm_found.java_home }}"
driver_vm_benchmark_dir: >-
  {{ __driver_vm_links.benchmark if _driver_vm_software.benchmark.source
     else driver_vm_preinstalled_benchmark_dirs[driver_vm_system] }}
driver_vm_database: "{{ driver_vm_databases[driver_vm_system] }}"
driver_vm_home: "{{ __lambdafs_ssh_home }}"
# On the user's own machines, the home may be shared by all hosts, and its SSH configuration is the user's
__driver_vm_ssh_dir: "{{ driver_vm_home ~ '/.ssh' if __lambdafs_on_aws else '/etc/lambdafs/ssh' }}"
driver_vm_ssh_identity: "{{ __driver_vm_ssh_dir }}/id_lambdafs"
__driver_vm_old_identity: "{{ driver_vm_ssh_identity }}.earlier"
# The old public key, which hosts still accept during a rotation
__driver_vm_old_key_file: "{{ __driver_vm_ssh_key }}.earlier"
__driver_vm_old_key: >-
  {{ lookup('ansible.builtin.file', __driver_vm_old_key_file) if __driver_vm_old_key_file is file else '' }}
__driver_vm_public_keys: >-
  {{ query('ansible.builtin.file', *[__driver_vm_ssh_key ~ '.pub', __driver_vm_old_key_file] | select('file'))
     | select('match', 'ssh-') }}
_driver_vm_key_renewing: >-
  {{ __driver_vm_old_key is match('ssh-') and (__driver_vm_ssh_key ~ '.pub') is file
     and __driver_vm_old_key.split()[1] not in lookup('ansible.builtin.file', __driver_vm_ssh_key ~ '.pub') }}

# Symlinks to the unpacked archives, whose directories are named after their checksums
__driver_vm_links:
  hadoop: "{{ driver_vm_archive_dir }}/hadoop-{{ driver_vm_system }}"
  jdk: "{{ driver_vm_archive_dir }}/jdk-lambdafs"
  ndb_client: "{{ driver_vm_archive_dir }}/ndb-client-lambdafs"
  benchmark: "{{ driver_vm_archive_dir }}/lambdafs-benchmark"
  helm: "{{ driver_vm_archive_dir }}/helm-lambdafs"
# Each component comes from its own setting, from the bundle that bundle.yml has read, or from the deployment's record
__driver_vm_location: "{{ lambdafs_software | lambdafs.cluster._local_source }}"
__driver_vm_has_bundle: "{{ __driver_vm_location not in ['', 'none'] }}"
# One template instead of twelve: most tasks read this several times
__driver_vm_sources: >-
  {{ {'lambdafs': {'source': driver_vm_lambdafs_archive | lambdafs.cluster._local_source(playbook_dir),
                   'checksum': driver_vm_lambdafs_archive_checksum | lambdafs.cluster._or_empty},
      'hopsfs': {'source': driver_vm_hopsfs_archive | lambdafs.cluster._local_source(playbook_dir),
                 'checksum': driver_vm_hopsfs_archive_checksum | lambdafs.cluster._or_empty},
      'jdk': {'source': driver_vm_jdk_archive | lambdafs.cluster._local_source(playbook_dir),
              'checksum': driver_vm_jdk_archive_checksum | lambdafs.cluster._or_empty},
      'ndb_client': {'source': driver_vm_ndb_client_archive | lambdafs.cluster._local_source(playbook_dir),
                     'checksum': driver_vm_ndb_client_archive_checksum | lambdafs.cluster._or_empty},
      'benchmark': {'source': driver_vm_benchmark_archive | lambdafs.cluster._local_source(playbook_dir),
                    'checksum': driver_vm_benchmark_archive_checksum | lambdafs.cluster._or_empty},
      'basic_test': {'source': driver_vm_basic_test_archive | lambdafs.cluster._local_source(playbook_dir),
                     'checksum': driver_vm_basic_test_archive_checksum | lambdafs.cluster._or_empty}} }}
__driver_vm_given_bundle: "{{ __driver_vm_bundle if __driver_vm_has_bundle else {} if __driver_vm_location else none }}"
__driver_vm_selection: >-
  {{ __driver_vm_sources
     | lambdafs.cluster._software_selection(__driver_vm_given_bundle, __lambdafs_software_tags | default({})) }}
_driver_vm_software: >-
  {{ __driver_vm_selection.archives | lambdafs.cluster.software_sources(__driver_vm_selection.bundle, driver_vm_system) }}
# A host that runs an archive returns to the image's Hadoop only if a setting says so
__driver_vm_keep: >-
  {{ __driver_vm_links.hadoop if driver_vm_install_method == 'auto' and __driver_vm_selection.is_default else '' }}
# A bundle takes precedence over the image
__driver_vm_method: >-
  {{ 'archive' if driver_vm_install_method == 'auto' and _driver_vm_software.hadoop.bundled else driver_vm_install_method }}
__driver_vm_homes:
  auto: ["{{ driver_vm_preinstalled_homes[driver_vm_system] }}", "{{ __driver_vm_links.hadoop }}"]
  archive: ["{{ __driver_vm_links.hadoop }}"]
  preinstalled: ["{{ driver_vm_preinstalled_homes[driver_vm_system] }}"]
__driver_vm_is_driver: "{{ inventory_hostname in driver_vm_drivers }}"
__driver_vm_is_operator_host: "{{ __driver_vm_is_driver and driver_vm_system == 'lambdafs' }}"
_driver_vm_plan: "{{ __driver_vm_installation | lambdafs.cluster._driver_plan(_driver_vm_found | default({})) }}"
__driver_vm_installation:
  system: "{{ driver_vm_system }}"
  software: "{{ _driver_vm_software }}"
  links: "{{ __driver_vm_links }}"
  runs_benchmarks: "{{ inventory_hostname in driver_vm_drivers + driver_vm_clients }}"
  has_tools: "{{ __driver_vm_is_operator_host }}"
  helm:
    source: "{{ driver_vm_helm | lambdafs.cluster._local_source(playbook_dir) }}"
    checksum: "{{ driver_vm_helm_checksum | lambdafs.cluster._or_empty }}"
  kubectl:
    source: "{{ driver_vm_kubectl | lambdafs.cluster._local_source(playbook_dir) }}"
    checksum: "{{ driver_vm_kubectl_checksum | lambdafs.cluster._or_empty }}"
  basic_test_jar: "{{ driver_vm_basic_test_jar }}"
  preinstalled_home: "{{ driver_vm_preinstalled_homes[driver_vm_system] }}"
  jdk_home: "{{ driver_vm_jdk_home | lambdafs.cluster._or_empty }}"
  keep: "{{ __driver_vm_keep }}"
# The modules' clients for ZooKeeper and MySQL. Debian and Ubuntu use the same package names
__driver_vm_packages: >-
  {{ (['python3-kazoo', 'python3-pymysql'] if __driver_vm_is_driver else []) + (['iproute2'] if __driver_vm_routed else []) }}
__driver_vm_missing_packages: >-
  {{ _driver_vm_found.missing_packages
     + (['chrony'] if __driver_vm_syncs_time and _driver_vm_found.time_service | length == 0 else []) }}
__driver_vm_query:
  method: "{{ __driver_vm_method }}"
  preinstalled_home: "{{ driver_vm_preinstalled_homes[driver_vm_system] }}"
  archive_home: "{{ __driver_vm_links.hadoop }}"
  jdk: "{{ driver_vm_jdk }}"
  jdk_preinstalled_home: "{{ driver_vm_jdk_home | lambdafs.cluster._or_empty }}"
  jdk_archive_home: "{{ __driver_vm_links.jdk if _driver_vm_software.jdk.source else '' }}"
  jdk_package: "{{ driver_vm_jdk_package }}"
  links: "{{ _driver_vm_plan.links }}"
  files: "{{ _driver_vm_plan.checksums }}"
  packages: "{{ __driver_vm_packages }}"
  client_address: "{{ private_ip_address | default('') if driver_vm_system == 'lambdafs' and not __driver_vm_routed else '' }}"
  units: "{{ {'chrony.service': []} if driver_vm_time_sync | bool else {} }}"
# Whether there is nothing to install
_driver_vm_complete: >-
  {{ _driver_vm_found.installed and _driver_vm_found.java_installed and _driver_vm_found.unlinked | length == 0
     and _driver_vm_found.outdated_files | length == 0 and __driver_vm_missing_packages | length == 0 }}
# The paths that inspect_files.yml has found to differ. Until it has compared them, every step is pending
__driver_vm_drift: "{{ (__driver_vm_inspected | default({})).differing | default(none) }}"
# By their names, since the module has expanded ~ in the path of authorized_keys
__driver_vm_ssh_drift: "{{ (__driver_vm_drift or []) | select('search', '/[.]?ssh/(authorized_keys|config)$') }}"
__driver_vm_steps:
  hadoop: >-
    {{ __driver_vm_drift is none or __driver_vm_drift is not subset(__driver_vm_ssh_drift + [__driver_vm_time_file.path]) }}
  ssh: "{{ __driver_vm_drift is none or __driver_vm_ssh_drift | length > 0 }}"
  time: "{{ __driver_vm_drift is none or __driver_vm_time_file.path in __driver_vm_drift }}"
  route: >-
    {{ _driver_vm_found.routed_address != __driver_vm_routed
       or __driver_vm_routed not in ['', _driver_vm_found.announced_address] }}
  kubeconfig: "{{ driver_vm_kubeconfig | bool and __driver_vm_is_operator_host }}"
# Whether this run has neither installed software on the host nor changed Hadoop's configuration
__driver_vm_is_unchanged: >-
  {{ _driver_vm_state_is_current | default(false)
     and (__driver_vm_drift == [] or not (__driver_vm_written | default({})).changed | default(true)) }}

# Hadoop's configuration
_driver_vm_files:
  hdfs_site: hdfs-site.xml
  core_site: core-site.xml
  ndb_config: ndb-config.properties
_driver_vm_facts:
  deployments: "{{ driver_vm_deployments | int }}"
  # Sorted, like the NameNodes, so that the inventory order does not matter
  zookeeper: >-
    {{ driver_vm_zookeeper_hosts | map('extract', hostvars, 'private_ip_address') | sort
       | map('regex_replace', '$', ':' ~ driver_vm_zookeeper_port) }}
  # Loopback in a deployment without OpenWhisk: λFS's default is an upstream host, which would receive every request
  endpoint: >-
    {{ ('https://' ~ driver_vm_openwhisk_api_host if driver_vm_openwhisk_api_host else 'http://127.0.0.1')
       ~ '/api/v1/web/whisk.system/default/' ~ driver_vm_namenode_prefix
       if driver_vm_openwhisk_api_host or not (lambdafs_eks | bool) else '' }}
  own_address: "{{ private_ip_address }}"
  namenodes: >-
    {{ driver_vm_namenode_hosts | map('extract', hostvars, 'private_ip_address') | sort | map('regex_replace', '$', ':8020') }}
  ndb_connectstring: >-
    {{ driver_vm_ndb_mgmd_hosts | map('extract', hostvars, 'private_ip_address')
       | map('regex_replace', '$', ':' ~ driver_vm_ndb_mgmd_port) | join(',') }}
  ndb_sql_host: "{{ hostvars[driver_vm_ndb_sql_hosts | first].private_ip_address }}"
  ndb_sql_port: "{{ driver_vm_ndb_sql_port }}"
  ndb_user: "{{ driver_vm_ndb_user }}"
  ndb_password: "{{ driver_vm_ndb_password | lambdafs.cluster._or_empty }}"
  ndb_database: "{{ driver_vm_database }}"
  conf_dir: "{{ driver_vm_conf_dir }}"
  random_http_percent: "{{ lambdafs_random_http_percent }}"
  straggler_mitigation: "{{ lambdafs_straggler_mitigation | bool }}"
  write_only_deployments: "{{ lambdafs_write_only_deployments | int }}"
  access_time_precision_ms: "{{ lambdafs_access_time_precision_ms | int }}"
  hopsfs_cache: "{{ driver_vm_hopsfs_cache | bool }}"
  hopsfs_handlers: "{{ lambdafs_hopsfs_handlers | int }}"
# The files with their desired properties
__driver_vm_hadoop_files: >-
  {{ _driver_vm_facts | lambdafs.cluster._hadoop_files('client' if driver_vm_system == 'lambdafs' else 'hopsfs',
                                                        driver_vm_conf_dir, driver_vm_properties, __lambdafs_ssh_group) }}

# The environment of login shells and of the roles' commands. Hadoop's scripts ignore CLASSPATH and LD_LIBRARY_PATH
__driver_vm_class_path: >-
  {{ [driver_vm_conf_dir]
     + (['common/lib/*', 'common/*', 'hdfs', 'hdfs/lib/*', 'hdfs/*']
        | map('regex_replace', '^', driver_vm_hadoop_home ~ '/share/hadoop/'))
     + driver_vm_class_path }}
_driver_vm_library_path: >-
  {{ ([__driver_vm_links.ndb_client ~ '/lib'] if _driver_vm_software.ndb_client.source else [])
     + [driver_vm_hadoop_home ~ '/lib/native'] + driver_vm_library_path }}
__driver_vm_profile:
  path: /etc/profile.d/lambdafs.sh
  content: "{{ lookup('ansible.builtin.template', 'lambdafs.sh.j2') }}"
  mode: "0644"
__driver_vm_java_line:
  path: "{{ driver_vm_conf_dir }}/hadoop-env.sh"
  prefix: export JAVA_HOME=
  line: "export JAVA_HOME={{ driver_vm_java_home | quote }}"
  mode: "0644"
# Even `hdfs dfs` opens a log file, and the distribution's own directory `logs` belongs to root
__driver_vm_log_line:
  path: "{{ driver_vm_conf_dir }}/hadoop-env.sh"
  line: >-
    if [ -z "${HADOOP_LOG_DIR:-}" ] && [ "$(id -u)" != 0 ] && [ -w "${HOME:-/}" ];
    then export HADOOP_LOG_DIR="$HOME/.hadoop/logs"; mkdir -p "$HADOOP_LOG_DIR"; fi
_driver_vm_environment: "{{ __driver_vm_own_environment | combine(driver_vm_environment) }}"
__driver_vm_own_environment:
  HADOOP_HOME: "{{ driver_vm_hadoop_home }}"
  HADOOP_CONF_DIR: "{{ driver_vm_conf_dir }}"
  JAVA_HOME: "{{ driver_vm_java_home }}"
  LD_LIBRARY_PATH: "{{ _driver_vm_library_path | join(':') }}"
  JAVA_LIBRARY_PATH: "{{ _driver_vm_library_path | join(':') }}"
  HADOOP_CLASSPATH: "{{ driver_vm_class_path | join(':') }}"
  HADOOP_USER_NAME: "{{ driver_vm_hadoop_user }}"

# SSH
__driver_vm_peers: "{{ (driver_vm_drivers + driver_vm_clients) | unique | sort | reject('eq', inventory_hostname) }}"
__driver_vm_peer_addresses: "{{ __driver_vm_peers | map('extract', hostvars, 'private_ip_address') }}"
__driver_vm_ssh_config:
  path: "{{ __driver_vm_ssh_dir }}/config"
  text: "{{ lookup('ansible.builtin.template', 'ssh_config.j2') }}"
  marker: "# {mark} lambdafs.cluster"
  mode: "0600"
__driver_vm_known_hosts_file: "{{ __lambdafs_state_dir }}/known_hosts"
__driver_vm_ssh:
  user: "{{ lambdafs_ssh_user }}"
  group: "{{ __lambdafs_ssh_group }}"
  directory: "{{ __driver_vm_ssh_dir }}"
  identity: "{{ driver_vm_ssh_identity }}"
  private_key: >-
    {{ lookup('ansible.builtin.file', __driver_vm_ssh_key, rstrip=false) if __driver_vm_ssh_key is exists else none }}
  known_hosts: >-
    {{ lookup('ansible.builtin.file', __driver_vm_known_hosts_file) if __driver_vm_known_hosts_file is exists else '' }}
  ids: "{{ __driver_vm_peers | map('extract', hostvars, 'instance_id') }}"
  addresses: "{{ __driver_vm_peer_addresses }}"
  hosts: "{{ __driver_vm_peers | map('extract', hostvars, '__lambdafs_host') | map('default', {}) }}"
# A dict rather than an `if`: Ansible evaluates every variable that a template names, so each client would list all hosts
__driver_vm_own_ssh_files: "{{ __driver_vm_ssh_files['driver' if __driver_vm_is_driver else 'client'] }}"
__driver_vm_ssh_files:
  client: []
  driver: "{{ __driver_vm_ssh | lambdafs.cluster._driver_ssh_files }}"

# The address that a routing rule makes λFS's client announce; empty for no rule
__driver_vm_routed: "{{ private_ip_address if driver_vm_announce_private_ip | bool and driver_vm_system == 'lambdafs' else '' }}"
__driver_vm_route_unit: lambdafs-client-route.service

# Time synchronization: a time service that is already running is left unchanged
__driver_vm_syncs_time: "{{ driver_vm_time_sync | bool and _driver_vm_found.own_clock }}"
__driver_vm_runs_chrony: "{{ __driver_vm_syncs_time and _driver_vm_found.time_service in ['', 'chrony.service'] }}"
__driver_vm_time_file:
  path: /etc/chrony/sources.d/lambdafs.sources
  content: "{{ driver_vm_time_servers | map('regex_replace', '^(.*)$', 'server \\1 iburst\n') | join }}"
  mode: "0644"

# Everything that run.yml writes, except the operator's key and kubeconfig: a driver that needs those runs every task
__driver_vm_has_operator_files: >-
  {{ driver_vm_copy_operator_key | bool and __driver_vm_is_driver
     or driver_vm_kubeconfig | bool and __driver_vm_is_operator_host }}
__driver_vm_key_line:
  path: "~{{ lambdafs_ssh_user }}/.ssh/authorized_keys"
  line: "{{ __driver_vm_public_key.stdout.split()[:2] | join(' ') }} lambdafs {{ lambdafs_cluster_name }}"
__driver_vm_all_files: >-
  {{ __driver_vm_hadoop_files | map('combine', {'owner': 'root'})
     + ([__driver_vm_java_line, __driver_vm_profile] + ([__driver_vm_time_file] if __driver_vm_runs_chrony else []))
       | map('combine', {'owner': 'root', 'group': 'root'})
     + [__driver_vm_log_line, __driver_vm_key_line]
     + __driver_vm_own_ssh_files
     + ([__driver_vm_ssh_client['aws' if __lambdafs_on_aws else 'none']] if __driver_vm_is_driver else []) }}
__driver_vm_ssh_client:
  aws: "{{ __driver_vm_ssh_block }}"
  none:
    path: "{{ __driver_vm_ssh_config.path }}"
    content: "{{ __driver_vm_ssh | lambdafs.cluster._driver_ssh_config }}"
    mode: "0644"
__driver_vm_ssh_block:
  path: "{{ __driver_vm_ssh_config.path }}"
  block: |
    {{ __driver_vm_ssh_config.marker.format(mark='BEGIN') }}
    {{ __driver_vm_ssh_config.text | trim }}
    {{ __driver_vm_ssh_config.marker.format(mark='END') }}
  owner: "{{ lambdafs_ssh_user }}"
  group: "{{ __lambdafs_ssh_group }}"
  mode: "{{ __driver_vm_ssh_config.mode }}"
