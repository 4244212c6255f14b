---
__ndb_mgmd_files:
  needrestart: "{{ __lambdafs_needrestart }}"
  client: "{{ _ndb_common_client_file }}"
  conf_dir: {state: directory, path: "{{ ndb_mgmd_conf_dir }}", mode: "0750"}
  data_dir: {state: directory, path: "{{ ndb_mgmd_data_dir }}", mode: "0750"}
  wait_script: {copy: ndb_await_data_nodes.py, path: /usr/local/lib/lambdafs/ndb_await_data_nodes.py}
  unit: {template: ndb-mgmd.service.j2, path: /etc/systemd/system/ndb-mgmd.service}
  shutdown_unit: {template: ndb-mgmd-shutdown.service.j2, path: /etc/systemd/system/ndb-mgmd-shutdown.service}

# The hosts of the play on which each step is pending
__ndb_mgmd_steps: >-
  {{ ansible_play_hosts
     | lambdafs.cluster._host_variables(hostvars, {'plan': '_ndb_mgmd_plan', 'configuration': '__ndb_mgmd_configuration'})
     | lambdafs.cluster._mgmd_steps }}
# True while the configuration is only validated, which is not reported as a change
__ndb_mgmd_check: false
# The size, the disks and the data of the data node hosts
__ndb_mgmd_found: >-
  {{ _ndb_mgmd_plan.data_nodes | lambdafs.cluster._data_node_hosts(
       __ndb_mgmd_inspected.results | default([]), __ndb_mgmd_data.results | default([]),
       hostvars['localhost']._preflight_account.account_id is defined,
       hostvars['localhost']._aws_compute_changes | default({}) if ansible_check_mode else {}) }}

# The control node's copy of the configuration, written by tasks/save_config.yml
__ndb_mgmd_saved_config_file: "{{ __lambdafs_state_dir }}/ndb_config.ini"
__ndb_mgmd_content: "{{ __ndb_mgmd_configuration.content | default('') }}"
__ndb_mgmd_saved_config: >-
  {{ lookup('ansible.builtin.file', __ndb_mgmd_saved_config_file, rstrip=false) if __ndb_mgmd_saved_config_file is file else '' }}

# The data node parameters in config.ini; the module computes the empty ones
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
