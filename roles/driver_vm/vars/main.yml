---
# Paths on the control node. Tasks read these instead of the settings
__driver_vm_ssh_key: "{{ driver_vm_ssh_key | lambdafs.cluster._local_path }}"

# Paths on the host. They are defined after inspect.yml, and other roles use them too
driver_vm_hadoop_home: "{{ _driver_vm_plan.found.hadoop_home }}"
driver_vm_conf_dir: "{{ _driver_vm_plan.conf_dir }}"
driver_vm_java_home: "{{ _driver_vm_plan.found.java_home }}"
driver_vm_benchmark_dir: "{{ _driver_vm_plan.benchmark_dir }}"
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
__driver_vm_key_is_generated: >-
  {{ query('ansible.builtin.file', *[__driver_vm_ssh_key ~ '.pub'] | select('file'))
     | select('search', ' lambdafs [^ ]+$') is any }}
# The logins that find_logins.yml has found; until it runs, only lambdafs_ssh_user
__driver_vm_logins: "{{ __driver_vm_key_logins.logins | default([lambdafs_ssh_user]) }}"
_driver_vm_key_renewing: >-
  {{ __driver_vm_old_key is match('ssh-') and (__driver_vm_ssh_key ~ '.pub') is file
     and __driver_vm_old_key.split()[1] not in lookup('ansible.builtin.file', __driver_vm_ssh_key ~ '.pub') }}

# A bundle may be remote, so a plan first looks for its listing in these variables of the host and of the drivers
__driver_vm_plan_names: [_driver_vm_plan, __driver_vm_software_plan]

# The paths that inspect_files.yml has found to differ; null until it has compared them
__driver_vm_drift: "{{ __driver_vm_inspected.differing | default(none) }}"
__driver_vm_steps: "{{ _driver_vm_plan | lambdafs.cluster._driver_steps(__driver_vm_drift) }}"
# Whether this run has neither installed software on the host nor changed Hadoop's configuration
__driver_vm_is_unchanged: >-
  {{ _driver_vm_was_complete | default(false)
     and (__driver_vm_drift == [] or not (__driver_vm_written | default({})).changed | default(true)) }}
__driver_vm_route_unit: lambdafs-client-route.service

# The following values are not in the plan, because they hold secrets or a key that this run may generate
__driver_vm_identity_file:
  path: "{{ driver_vm_ssh_identity }}"
  content: "{{ lookup('ansible.builtin.file', __driver_vm_ssh_key, rstrip=false) }}"
  owner: "{{ lambdafs_ssh_user }}"
  group: "{{ __lambdafs_ssh_group }}"
  mode: "0600"
  secret: true
__driver_vm_identity_files: >-
  {{ [__driver_vm_identity_file] if _driver_vm_plan.is_driver and __driver_vm_ssh_key is exists else [] }}
__driver_vm_key_line:
  path: "~{{ lambdafs_ssh_user }}/.ssh/authorized_keys"
  line: "{{ __driver_vm_public_key.stdout.split()[:2] | join(' ') }} lambdafs {{ lambdafs_cluster_name }}"
__driver_vm_api_keys_file: "{{ __lambdafs_state_dir }}/openwhisk/keys.json"
__driver_vm_api_keys: >-
  {{ lookup('ansible.builtin.file', __driver_vm_api_keys_file) | from_json if __driver_vm_api_keys_file is file else {} }}
_driver_vm_facts:
  deployments: "{{ driver_vm_deployments | int }}"
  # Sorted, like the NameNodes, so that the inventory order does not matter
  zookeeper: >-
    {{ driver_vm_zookeeper_hosts | map('extract', hostvars, 'private_ip_address') | sort
       | map('regex_replace', '$', ':' ~ driver_vm_zookeeper_port) }}
  # Without OpenWhisk, the endpoint is loopback, because λFS's default would send every request to an upstream host
  endpoint: >-
    {{ ('https://' ~ driver_vm_openwhisk_api_host if driver_vm_openwhisk_api_host else 'http://127.0.0.1')
       ~ '/api/v1/web/whisk.system/default/' ~ driver_vm_namenode_prefix
       if driver_vm_openwhisk_api_host or not (lambdafs_eks | bool) else '' }}
  namenode_key: >-
    {{ hostvars['localhost']._eks_openwhisk_namenode_key if '_eks_openwhisk_namenode_key' in hostvars['localhost']
       else __driver_vm_api_keys.namenode | default('') }}
  own_address: "{{ private_ip_address }}"
  namenodes: >-
    {{ driver_vm_namenode_hosts | map('extract', hostvars, 'private_ip_address') | sort | map('regex_replace', '$', ':8020') }}
  ndb_connectstring: >-
    {{ driver_vm_ndb_mgmd_hosts | map('extract', hostvars, 'private_ip_address')
       | map('regex_replace', '$', ':' ~ driver_vm_ndb_mgmd_port) | join(',') }}
  ndb_datanodes: "{{ __lambdafs_ndb_datanode_endpoints }}"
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
  namenode_cache: "{{ __lambdafs_namenode_cache }}"
  hopsfs_cache: "{{ driver_vm_hopsfs_cache | bool }}"
  hopsfs_handlers: "{{ lambdafs_hopsfs_handlers | int }}"
# hadoop_properties() in plugins/module_utils/file_system/hadoop_properties.py has the keys of hdfs-site.xml, core-site.xml
# and ndb-config.properties
__driver_vm_hadoop_files: >-
  {{ _driver_vm_facts | lambdafs.cluster._hadoop_files('client' if driver_vm_system == 'lambdafs' else 'hopsfs',
                                                        driver_vm_conf_dir, driver_vm_properties, __lambdafs_ssh_group,
                                                        '' if __driver_vm_group_reads_password else lambdafs_ssh_user) }}
# Whether the login's group may read the NDB password. On AWS, that group has no other members. A HopsFS NameNode
# that runs as neither root nor the login needs the group to read the file
__driver_vm_group_reads_password: >-
  {{ __lambdafs_on_aws
     or ('namenode_hopsfs' in group_names and hopsfs_namenode_user | default('root') not in ['root', lambdafs_ssh_user]) }}
