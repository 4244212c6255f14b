---
__ndb_mgmd_own: "{{ __ndb_common_own | selectattr('kind', '==', 'mgmd') | first }}"
__ndb_mgmd_own_address: "{{ __ndb_mgmd_own.host }}:{{ ndb_common_mgmd_port }}"
__ndb_mgmd_config: "{{ ndb_mgmd_conf_dir }}/config.ini"
__ndb_mgmd_unit: /etc/systemd/system/ndb-mgmd.service
__ndb_mgmd_shutdown_unit: /etc/systemd/system/ndb-mgmd-shutdown.service
__ndb_mgmd_files: >-
  {{ [__lambdafs_needrestart, __ndb_common_client] + __ndb_mgmd_directories + __ndb_mgmd_unit_files }}
__ndb_mgmd_directories:
  - path: "{{ ndb_mgmd_conf_dir }}"
    state: directory
    owner: "{{ __ndb_common_owner }}"
    group: "{{ __ndb_common_owner_group }}"
    mode: "0750"
  - path: "{{ ndb_mgmd_data_dir }}"
    state: directory
    owner: "{{ __ndb_common_owner }}"
    group: "{{ __ndb_common_owner_group }}"
    mode: "0750"
__ndb_mgmd_unit_files:
  - path: "{{ __ndb_common_library }}/ndb_await_data_nodes.py"
    content: "{{ lookup('ansible.builtin.file', 'ndb_await_data_nodes.py', rstrip=false) }}"
    mode: "0644"
  - path: "{{ __ndb_mgmd_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'ndb-mgmd.service.j2') }}"
    mode: "0644"
  - path: "{{ __ndb_mgmd_shutdown_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'ndb-mgmd-shutdown.service.j2') }}"
    mode: "0644"
# What the VM needs, with the SQL node that may share it
__ndb_mgmd_programs: "{{ __lambdafs_ndb_programs | default(['ndb_mgmd'], true) }}"
__ndb_mgmd_units:
  ndb-mgmd.service: ["{{ __ndb_mgmd_unit }}"]
  ndb-mgmd-shutdown.service: []
# Whether what this run has seen of the VM before still holds
__ndb_mgmd_known: >-
  {{ __lambdafs_complete | default(false) and 'ndb-mgmd.service' in __ndb_common_server.units }}
# Servers of this run whose files, processes or configuration are not what they should be, as far as this run knows
__ndb_mgmd_unsettled: >-
  {%- set found = [] -%}
  {%- for host in ansible_play_hosts -%}
  {%-   set vm = hostvars[host] -%}
  {%-   if not vm.__lambdafs_complete | default(false) or vm.__ndb_mgmd_configuration is not defined
           or not vm.__ndb_mgmd_configuration.in_place or (vm.__ndb_mgmd_written | default({})).changed | default(false)
           or vm.__ndb_common_server.units['ndb-mgmd.service'].restart_reasons
           or vm.__ndb_common_server.units.values() | rejectattr('settled') -%}
  {%-     set _ = found.append(host) -%}
  {%-   endif -%}
  {%- endfor -%}
  {{ found }}
# With none there is nothing to do for them
__ndb_mgmd_steady: "{{ __ndb_mgmd_unsettled | length == 0 }}"
# A check of the configuration is no change
__ndb_mgmd_check: false
__ndb_mgmd_service: "{{ __ndb_common_server.units['ndb-mgmd.service'] }}"
__ndb_mgmd_starts: "{{ not __ndb_mgmd_service.running or __ndb_mgmd_service.restart_reasons | length > 0 }}"
# Servers that run with an older unit
__ndb_mgmd_pending: >-
  {%- set found = [] -%}
  {%- for host in ansible_play_hosts -%}
  {%-   if hostvars[host].__ndb_common_server.units['ndb-mgmd.service'].restart_reasons -%}
  {%-     set _ = found.append(host) -%}
  {%-   endif -%}
  {%- endfor -%}
  {{ found }}
__ndb_mgmd_newcomers: "{{ (__ndb_mgmd_configuration | default({})).newcomers | default([]) }}"

# What the data nodes' VMs have, as far as this run has looked at them already
__ndb_mgmd_ask: "{{ ndb_mgmd_datanode_memory_mb | int == 0 or ndb_mgmd_datanode_cpus | int == 0 }}"
__ndb_mgmd_seen: >-
  {{ ndb_common_datanode_hosts | map('extract', hostvars) | selectattr('__ndb_common_server', 'defined')
     | map(attribute='inventory_hostname') }}
__ndb_mgmd_vms: >-
  {{ (__ndb_mgmd_seen | map('extract', hostvars, '__ndb_common_server'))
     + (__ndb_mgmd_looked.results | default([]) | rejectattr('skipped', 'defined')) }}
__ndb_mgmd_memory_mb: >-
  {{ ndb_mgmd_datanode_memory_mb | int or (__ndb_mgmd_vms | map(attribute='memory_mb') | min) }}
__ndb_mgmd_cpus: "{{ ndb_mgmd_datanode_cpus | int or (__ndb_mgmd_vms | map(attribute='cpus') | min) }}"

# What the control node keeps of the configuration; tasks/keep.yml writes it
__ndb_mgmd_kept_file: "{{ lambdafs_state_dir }}/ndb_config.ini"
__ndb_mgmd_kept: >-
  {{ lookup('ansible.builtin.file', __ndb_mgmd_kept_file, rstrip=false) if __ndb_mgmd_kept_file is file else '' }}
# Data nodes that have data; they were asked where no management server runs
__ndb_mgmd_data_node_ids: >-
  {%- set found = [] -%}
  {%- for one in (__ndb_mgmd_data | default({})).results | default([]) if one.has_data | default(false) -%}
  {%-   set _ = found.append(one.item.id) -%}
  {%- endfor -%}
  {{ found }}
# The version that will be installed, where its name tells it
__ndb_mgmd_version: >-
  {{ (__ndb_common_archive_name if __ndb_common_server.method == 'archive' else ndb_common_apt_component)
     | regex_search('\d+\.\d+(\.\d+)?') | default('', true) }}

# Data node parameters; those without a value are left to the module
__ndb_mgmd_given:
  DataMemory: "{{ ndb_mgmd_data_memory }}"
  SharedGlobalMemory: "{{ ndb_mgmd_shared_global_memory }}"
  TransactionMemory: "{{ ndb_mgmd_transaction_memory }}"
  RedoBuffer: "{{ ndb_mgmd_redo_buffer }}"
  DiskPageBufferMemory: "{{ ndb_mgmd_disk_page_buffer_memory }}"
  LongMessageBuffer: "{{ ndb_mgmd_long_message_buffer }}"
  TotalSendBufferMemory: "{{ ndb_mgmd_total_send_buffer_memory }}"
  LockPagesInMainMemory: "{{ ndb_mgmd_lock_pages_in_main_memory }}"
  NumCPUs: "{{ ndb_mgmd_num_cpus | int or '' }}"
  AutomaticThreadConfig: >-
    {{ '' if ndb_mgmd_automatic_thread_config | bool and ndb_mgmd_max_execution_threads | int == 0 else 0 }}
  MaxNoOfExecutionThreads: "{{ ndb_mgmd_max_execution_threads | int or '' }}"
  NoOfFragmentLogParts: "{{ ndb_mgmd_fragment_log_parts }}"
  NoOfFragmentLogFiles: "{{ ndb_mgmd_fragment_log_files }}"
  FragmentLogFileSize: "{{ ndb_mgmd_fragment_log_file_size }}"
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

__ndb_mgmd_other_ids: "{{ __ndb_common_nodes | rejectattr('kind', '==', 'datanode') | map(attribute='id') }}"
# What verify finds wrong with the nodes
__ndb_mgmd_node_problems: >-
  {{ ([] if __ndb_mgmd_data_nodes.met else [__ndb_mgmd_data_nodes.msg])
     + ([] if __ndb_mgmd_others is skipped or __ndb_mgmd_others.met else [__ndb_mgmd_others.msg])
     + (__ndb_mgmd_data_nodes.newcomer_ids | default([])
        | map('regex_replace', '^(.*)$', 'data node \\1 has no node group yet, expected one'))
     + (__ndb_mgmd_data_nodes.outdated_ids | default([])
        | map('regex_replace', '^(.*)$', 'data node \\1 runs with an old configuration, expected the newest')) }}
