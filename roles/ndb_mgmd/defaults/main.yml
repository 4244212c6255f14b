---
# Paths
ndb_mgmd_conf_dir: /etc/lambdafs-ndb
ndb_mgmd_data_dir: "{{ ndb_mgm_data_directory | default('/var/lib/lambdafs-ndb-mgmd') }}"

# Timeouts
ndb_mgmd_start_timeout: 120
ndb_mgmd_stop_timeout: 70
ndb_mgmd_shutdown_timeout: 150
ndb_mgmd_verify_timeout: 60

# Node IDs and port of the data nodes
ndb_mgmd_reserved_datanodes: 142
ndb_mgmd_datanode_port: 2202

# Size of the data node hosts; 0 queries the hosts
ndb_mgmd_datanode_memory_mb: 0
ndb_mgmd_datanode_cpus: 0
ndb_mgmd_deployments: >-
  {{ lambdafs_namenode_deployments | int
     | lambdafs.cluster._equivalent_deployments([lambdafs_ndb_database, lambdafs_hopsfs_database] | unique | length) }}

# Data node memory, such as 8G; empty values are sized to the host
ndb_mgmd_data_memory: ""
ndb_mgmd_shared_global_memory: ""
ndb_mgmd_transaction_memory: ""
ndb_mgmd_redo_buffer: ""
ndb_mgmd_disk_page_buffer_memory: ""
ndb_mgmd_long_message_buffer: ""
ndb_mgmd_total_send_buffer_memory: ""
ndb_mgmd_lock_pages_in_main_memory: 1

# Data node threads; 0 is sized to the host
ndb_mgmd_num_cpus: 0
ndb_mgmd_automatic_thread_config: true
ndb_mgmd_max_execution_threads: 0

# Redo log of a data node; an empty file size makes it as large as DataMemory
ndb_mgmd_fragment_log_parts: 8
ndb_mgmd_fragment_log_files: 16
ndb_mgmd_fragment_log_file_size: ""

# Schema object limits; 0 is derived from the number of deployments
ndb_mgmd_max_tables: 0
ndb_mgmd_max_ordered_indexes: 0
ndb_mgmd_max_unique_hash_indexes: 0
ndb_mgmd_max_attributes: 0
ndb_mgmd_max_triggers: 0

# Transactions; 0 operations is sized to the host
ndb_mgmd_max_concurrent_transactions: 10000
ndb_mgmd_max_concurrent_scans: 500
ndb_mgmd_max_concurrent_operations: 0
ndb_mgmd_max_concurrent_index_operations: 30000

# Intervals, in milliseconds
ndb_mgmd_time_between_epochs: 100
ndb_mgmd_time_between_global_checkpoints: 2000

# Additional data node parameters, by their NDB names
ndb_mgmd_extra_parameters: {}

# Confirmations for configuration changes
ndb_mgmd_confirm_restart: node
ndb_mgmd_confirm_new_configuration: ""
