---
# Configuration of the serverless NameNodes
__file_system_dir: "{{ __lambdafs_state_dir }}/namenode"
__file_system_secret: "{{ lambdafs_openwhisk_release }}-namenode-config"
__file_system_api_host: "{{ hostvars['localhost'].lambdafs_openwhisk_api_host | default('') }}"
__file_system_facts:
  deployments: "{{ lambdafs_namenode_deployments | int }}"
  zookeeper: >-
    {{ __lambdafs_zookeeper_staying | map('extract', hostvars, 'private_ip_address') | sort
       | map('regex_replace', '$', ':' ~ file_system_zookeeper_port) }}
  endpoint: >-
    {{ 'https://' ~ __file_system_api_host ~ '/api/v1/web/whisk.system/default/' ~ file_system_namenode_prefix
       if __file_system_api_host else '' }}
  namenode_key: "{{ hostvars['localhost']._eks_openwhisk_namenode_key | default('') }}"
  own_address: >-
    {{ groups['driver_lambdafs'] | default([]) | map('extract', hostvars, 'private_ip_address') | first | default('127.0.0.1') }}
  ndb_connectstring: >-
    {{ __lambdafs_ndb_mgmd_hosts | map('extract', hostvars, 'private_ip_address')
       | map('regex_replace', '$', ':' ~ file_system_ndb_mgmd_port) | join(',') }}
  ndb_datanodes: "{{ __lambdafs_ndb_datanode_endpoints }}"
  ndb_sql_host: "{{ __lambdafs_ndb_sql_hosts | map('extract', hostvars, 'private_ip_address') | first }}"
  ndb_sql_port: "{{ file_system_ndb_sql_port }}"
  ndb_user: "{{ lambdafs_ndb_user }}"
  ndb_password: "{{ __lambdafs_ndb_password }}"
  ndb_database: "{{ lambdafs_ndb_database }}"
  conf_dir: /conf
  write_only_deployments: "{{ lambdafs_write_only_deployments | int }}"
  access_time_precision_ms: "{{ lambdafs_access_time_precision_ms | int }}"
  namenode_cache: "{{ __lambdafs_namenode_cache }}"
__file_system_namenode_files: >-
  {{ __file_system_facts | lambdafs.cluster._hadoop_files('namenode', __file_system_dir, file_system_namenode_properties) }}

# Formatting
__file_system_is_first: "{{ inventory_hostname == groups['driver_' ~ driver_vm_system] | default([]) | first | default('') }}"
__file_system_hosts:
  lambdafs: "{{ groups['driver_lambdafs'] | default([]) + groups['client_lambdafs'] | default([]) }}"
  hopsfs: >-
    {{ groups['driver_hopsfs'] | default([]) + groups['client_hopsfs'] | default([])
       + groups['namenode_hopsfs'] | default([]) }}
# File systems that have hosts or are about to get a driver
__file_system_in_use:
  lambdafs: "{{ __file_system_hosts.lambdafs | length > 0 or lambdafs_driver_lambdafs_count | int > 0 }}"
  hopsfs: "{{ __file_system_hosts.hopsfs | length > 0 or lambdafs_driver_hopsfs_count | int > 0 }}"
__file_system_shares: >-
  {{ lambdafs_hopsfs_database == lambdafs_ndb_database and __file_system_in_use.lambdafs and __file_system_in_use.hopsfs }}
__file_system_names: {lambdafs: λFS, hopsfs: HopsFS}
__file_system_other: "{{ 'hopsfs' if driver_vm_system == 'lambdafs' else 'lambdafs' }}"
__file_system_shared_with: "{{ __file_system_names[__file_system_other] if __file_system_shares else '' }}"

# Verification
# On the user's own machines, the basic test finds its configuration in a /home of its own
__file_system_has_private_home: >-
  {{ not __lambdafs_on_aws
     and file_system_basic_test_config | lambdafs.cluster._or_empty | lambdafs.cluster._can_replace_home(
       [driver_vm_hadoop_home, driver_vm_java_home, driver_vm_basic_test_jar]
       + driver_vm_class_path + _driver_vm_plan.library_path) }}
__file_system_hopsfs_namenodes: >-
  {{ groups['namenode_hopsfs'] | default([]) | map('extract', hostvars, 'private_ip_address') | sort
     | map('regex_replace', '$', ':8020') }}
