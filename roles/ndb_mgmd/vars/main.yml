---
__ndb_mgmd_own: "{{ _ndb_common_own | selectattr('kind', '==', 'mgmd') | first }}"
__ndb_mgmd_own_address: "{{ __ndb_mgmd_own.host }}:{{ ndb_common_mgmd_port }}"
__ndb_mgmd_bind_option: "{{ ' --bind-address=' ~ __lambdafs_listen_address if __lambdafs_listen_address else '' }}"
__ndb_mgmd_config: "{{ ndb_mgmd_conf_dir }}/config.ini"
__ndb_mgmd_unit: /etc/systemd/system/ndb-mgmd.service
__ndb_mgmd_shutdown_unit: /etc/systemd/system/ndb-mgmd-shutdown.service
__ndb_mgmd_files: >-
  {{ [__lambdafs_needrestart, _ndb_common_client] + __ndb_mgmd_directories + __ndb_mgmd_unit_files }}
__ndb_mgmd_directories:
  - path: "{{ ndb_mgmd_conf_dir }}"
    state: directory
    owner: "{{ _ndb_common_owner }}"
    group: "{{ _ndb_common_owner_group }}"
    mode: "0750"
  - path: "{{ ndb_mgmd_data_dir }}"
    state: directory
    owner: "{{ _ndb_common_owner }}"
    group: "{{ _ndb_common_owner_group }}"
    mode: "0750"
__ndb_mgmd_unit_files:
  - path: "{{ _ndb_common_library }}/ndb_await_data_nodes.py"
    content: "{{ lookup('ansible.builtin.file', 'ndb_await_data_nodes.py', rstrip=false) }}"
    mode: "0644"
  - path: "{{ __ndb_mgmd_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'ndb-mgmd.service.j2') }}"
    mode: "0644"
  - path: "{{ __ndb_mgmd_shutdown_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'ndb-mgmd-shutdown.service.j2') }}"
    mode: "0644"
# The binaries that the host needs, including those of co-located nodes
__ndb_mgmd_programs: >-
  {{ ['ndb_mgmd'] + (['ndbmtd'] if inventory_hostname in ndb_common_datanode_hosts else [])
     + (['mysqld'] if inventory_hostname in ndb_common_sql_hosts else []) }}
__ndb_mgmd_units:
  ndb-mgmd.service: ["{{ __ndb_mgmd_unit }}"]
  ndb-mgmd-shutdown.service: []
# Whether this run has already gathered the current state of the unit
__ndb_mgmd_is_inspected: >-
  {{ _ndb_mgmd_state_is_current | default(false) and 'ndb-mgmd.service' in _ndb_common_server.units }}
__ndb_mgmd_steps: >-
  {{ (ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {
        'state': '_ndb_common_server', 'state_is_current': '_ndb_mgmd_state_is_current',
        'configuration': '__ndb_mgmd_configuration', 'units_written': '__ndb_mgmd_written'})
      | lambdafs.cluster._ndb_mgmd_plan).steps }}
# True while the configuration is only validated, which is not reported as a change
__ndb_mgmd_check: false
__ndb_mgmd_service: "{{ _ndb_common_server.units['ndb-mgmd.service'] }}"
__ndb_mgmd_new_nodes: "{{ (__ndb_mgmd_configuration | default({})).newcomers | default([]) }}"

# Memory and CPUs of the data node hosts, reusing what this run has already gathered
__ndb_mgmd_queries_resources: "{{ ndb_mgmd_datanode_memory_mb | int == 0 or ndb_mgmd_datanode_cpus | int == 0 }}"
__ndb_mgmd_inspected_hosts: >-
  {{ ndb_common_datanode_hosts | map('extract', hostvars) | selectattr('_ndb_common_server', 'defined')
     | map(attribute='inventory_hostname') }}
__ndb_mgmd_vms: >-
  {{ (__ndb_mgmd_inspected_hosts | map('extract', hostvars, '_ndb_common_server'))
     + (__ndb_mgmd_inspected.results | default([]) | rejectattr('skipped', 'defined')) }}
__ndb_mgmd_memory_mb: >-
  {{ ndb_mgmd_datanode_memory_mb | int or (__ndb_mgmd_vms | map(attribute='memory_mb') | min) }}
__ndb_mgmd_cpus: "{{ ndb_mgmd_datanode_cpus | int or (__ndb_mgmd_vms | map(attribute='cpus') | min) }}"

# The control node's copy of the configuration, written by tasks/save_config.yml
__ndb_mgmd_saved_config_file: "{{ __lambdafs_state_dir }}/ndb_config.ini"
__ndb_mgmd_content: "{{ __ndb_mgmd_configuration.content | default('') }}"
__ndb_mgmd_saved_config: >-
  {{ lookup('ansible.builtin.file', __ndb_mgmd_saved_config_file, rstrip=false) if __ndb_mgmd_saved_config_file is file else '' }}
# Data nodes that have data on disk. They are checked only if the management server is not running
__ndb_mgmd_data_node_ids: >-
  {{ __ndb_mgmd_data.results | default([]) | selectattr('has_data', 'defined') | selectattr('has_data')
     | map(attribute='item.id') }}
__ndb_mgmd_disks: >-
  {{ ndb_common_datanode_hosts
     | lambdafs.cluster._host_variables(hostvars, {'state': '_ndb_common_server', 'device': 'ndb_datanode_data_device'})
     | lambdafs.cluster._ndb_data_node_disks(__ndb_mgmd_data.results | default([])) }}
# The version to be installed, if the name of the archive or APT component contains it
__ndb_mgmd_version: >-
  {{ (_ndb_common_archive_name if _ndb_common_server.method == 'archive'
      else _ndb_common_package_version or ndb_common_apt_component)
     | regex_search('\d+\.\d+(\.\d+)?') | default('', true) }}

# Data node parameters; the module computes the empty ones
__ndb_mgmd_parameters:
  DataMemory: "{{ ndb_mgmd_data_memory | lambdafs.cluster._or_empty }}"
  SharedGlobalMemory: "{{ ndb_mgmd_shared_global_memory | lambdafs.cluster._or_empty }}"
  TransactionMemory: "{{ ndb_mgmd_transaction_memory | lambdafs.cluster._or_empty }}"
  RedoBuffer: "{{ ndb_mgmd_redo_buffer | lambdafs.cluster._or_empty }}"
  DiskPageBufferMemory: "{{ ndb_mgmd_disk_page_buffer_memory | lambdafs.cluster._or_empty }}"
  LongMessageBuffer: "{{ ndb_mgmd_long_message_buffer | lambdafs.cluster._or_empty }}"
  TotalSendBufferMemory: "{{ ndb_mgmd_total_send_buffer_memory | lambdafs.cluster._or_empty }}"
  LockPagesInMainMemory: "{{ ndb_mgmd_lock_pages_in_main_memory }}"
  NumCPUs: "{{ ndb_mgmd_num_cpus | int or '' }}"
  AutomaticThreadConfig: >-
    {{ '' if ndb_mgmd_automatic_thread_config | bool and ndb_mgmd_max_execution_threads | int == 0 else 0 }}
  MaxNoOfExecutionThreads: "{{ ndb_mgmd_max_execution_threads | int or '' }}"
  NoOfFragmentLogParts: "{{ ndb_mgmd_fragment_log_parts }}"
  NoOfFragmentLogFiles: "{{ ndb_mgmd_fragment_log_files }}"
  FragmentLogFileSize: "{{ ndb_mgmd_fragment_log_file_size | lambdafs.cluster._or_empty }}"
  MaxNoOfTables: "{{ ndb_mgmd_max_tables | int or '' }}"
  MaxNoOfOrderedIndexes: "{{ ndb_mgmd_max_ordered_indexes | int or '' }}"
  MaxNoOfUniqueHashIndexes: "{{ ndb_mgmd_max_unique_hash_indexes | int or '' }}"
  MaxNoOfAttributes: "{{ ndb_mgmd_max_attributes | int or '' }}"
  MaxNoOfTriggers: "{{ ndb_mgmd_max_triggers | int or '' }}"
  MaxNoOfConcurrentTransactions: "{{ ndb_mgmd_max_concurrent_transactions }}"
  MaxNoOfConcurrentScans: "{{ ndb_mgmd_max_concurrent_scans }}"
  MaxNoOfConcurrentOperations: "{{ ndb_mgmd_max_concurrent_operations | int or '' }}"
  MaxNoOfConcurrentIndexOperations: "{{ ndb_mgmd_max_concurrent_index_operations }}"
  TimeBetweenEpochs: "{{ ndb_mgmd_time_between_epochs }}"
  TimeBetweenGlobalCheckpoints: "{{ ndb_mgmd_time_between_global_checkpoints }}"

__ndb_mgmd_other_ids: "{{ _ndb_common_nodes | rejectattr('kind', '==', 'datanode') | map(attribute='id') }}"
__ndb_mgmd_node_problems: "{{ __ndb_mgmd_data_nodes | lambdafs.cluster._ndb_node_problems(__ndb_mgmd_others) }}"
