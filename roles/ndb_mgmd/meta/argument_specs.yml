---
argument_specs:
  main:
    short_description: Deploy the management servers of an NDB cluster
    description:
      - Installs, configures and starts one or two management servers, and writes the configuration of all nodes.
      - A changed configuration is reloaded without restarting the management servers.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options: &options
      ndb_mgmd_conf_dir:
        type: path
        default: /etc/lambdafs-ndb
        description: Directory of C(config.ini).
      ndb_mgmd_data_dir:
        type: path
        default: /var/lib/lambdafs-ndb-mgmd
        description: Directory of the server's log and configuration cache.
      ndb_mgmd_start_timeout:
        type: int
        default: 120
        description: Seconds to wait for a management server to respond.
      ndb_mgmd_stop_timeout:
        type: int
        default: 70
        description: Seconds to wait for a management server to stop. It waits up to 60 seconds for its idle sessions.
      ndb_mgmd_shutdown_timeout:
        type: int
        default: 150
        description:
          - Seconds for which a management server keeps running when its host shuts down, so that data nodes that stop at the
            same time can write a checkpoint. If no data node stops within 30 seconds, the server exits then.
      ndb_mgmd_verify_timeout:
        type: int
        default: 60
        description: Seconds that the entry point C(verify) waits for every node to be healthy.
      ndb_mgmd_reserved_datanodes:
        type: int
        default: 142
        description:
          - Number of node IDs, starting at 3, to reserve for data nodes; at most 142. A lower number leaves more API slots for
            the file systems.
      ndb_mgmd_datanode_port:
        type: int
        default: 2202
        description:
          - The data nodes' C(ServerPort). 0 lets NDB choose a free port, but then a data node that stops without a management
            server cannot have its peers end their writes.
      ndb_mgmd_datanode_memory_mb:
        type: int
        default: 0
        description: Memory of the smallest data node host, in MiB; 0 queries the hosts.
      ndb_mgmd_datanode_cpus:
        type: int
        default: 0
        description: Number of CPUs of the smallest data node host; 0 queries the hosts.
      ndb_mgmd_deployments:
        type: int
        description:
          - Number of NameNode deployments that the schema object limits are sized for; they always allow at least 200. Defaults
            to C(lambdafs_namenode_deployments), and with a database for each file system to twice as many and 39 more.
      ndb_mgmd_data_memory:
        type: str
        default: ''
        description: C(DataMemory), such as V(8G). If empty, three quarters of the host's remaining memory.
      ndb_mgmd_shared_global_memory:
        type: str
        default: ''
        description: C(SharedGlobalMemory). If empty, it is sized to the host, at most 512M.
      ndb_mgmd_transaction_memory:
        type: str
        default: ''
        description:
          - C(TransactionMemory). If empty, NDB computes it. If set, C(MaxNoOfConcurrentIndexOperations) is omitted, because NDB
            rejects the combination.
      ndb_mgmd_redo_buffer:
        type: str
        default: ''
        description: C(RedoBuffer), allocated once per log part. If empty, it is sized to the host, at most 64M.
      ndb_mgmd_disk_page_buffer_memory:
        type: str
        default: ''
        description: C(DiskPageBufferMemory). If empty, it is sized to the host, at most 4G.
      ndb_mgmd_long_message_buffer:
        type: str
        default: ''
        description: C(LongMessageBuffer). If empty, it is sized to the host, at most 64M.
      ndb_mgmd_total_send_buffer_memory:
        type: str
        default: ''
        description: C(TotalSendBufferMemory). If empty, it is sized to the host, at most 512M.
      ndb_mgmd_lock_pages_in_main_memory:
        type: int
        choices: [0, 1, 2]
        default: 1
        description: C(LockPagesInMainMemory). 0 disables locking, 1 locks after memory is allocated, and 2 before.
      ndb_mgmd_num_cpus:
        type: int
        default: 0
        description: C(NumCPUs); 0 uses the host's number of CPUs.
      ndb_mgmd_automatic_thread_config:
        type: bool
        default: true
        description: Whether NDB configures its threads from C(NumCPUs). Applies to hosts with at least 4 CPUs.
      ndb_mgmd_max_execution_threads:
        type: int
        default: 0
        description: C(MaxNoOfExecutionThreads). Any value other than 0 replaces C(AutomaticThreadConfig).
      ndb_mgmd_fragment_log_parts:
        type: int
        default: 8
        description:
          - C(NoOfFragmentLogParts), one of 4, 6, 8, 10, 12, 16, 20, 24 and 32. Changing it requires an initial restart.
      ndb_mgmd_fragment_log_files:
        type: int
        default: 16
        description: C(NoOfFragmentLogFiles). Changing it requires an initial restart.
      ndb_mgmd_fragment_log_file_size:
        type: str
        default: ''
        description:
          - C(FragmentLogFileSize). If empty, the redo log is as large as C(DataMemory), at least 2G and at most 64G. Changing
            it requires an initial restart, so a cluster keeps the size from its first start.
      ndb_mgmd_max_tables:
        type: int
        default: 0
        description: C(MaxNoOfTables); 0 derives it from the number of deployments.
      ndb_mgmd_max_ordered_indexes:
        type: int
        default: 0
        description: C(MaxNoOfOrderedIndexes); 0 derives it from the number of deployments.
      ndb_mgmd_max_unique_hash_indexes:
        type: int
        default: 0
        description: C(MaxNoOfUniqueHashIndexes); 0 derives it from the number of deployments.
      ndb_mgmd_max_attributes:
        type: int
        default: 0
        description: C(MaxNoOfAttributes); 0 derives it from the number of deployments.
      ndb_mgmd_max_triggers:
        type: int
        default: 0
        description: C(MaxNoOfTriggers); 0 derives it from the number of deployments.
      ndb_mgmd_max_concurrent_transactions:
        type: int
        default: 10000
        description: C(MaxNoOfConcurrentTransactions).
      ndb_mgmd_max_concurrent_scans:
        type: int
        default: 500
        description: C(MaxNoOfConcurrentScans).
      ndb_mgmd_max_concurrent_operations:
        type: int
        default: 0
        description: C(MaxNoOfConcurrentOperations); 0 sizes it to the host, at most 1000000.
      ndb_mgmd_max_concurrent_index_operations:
        type: int
        default: 30000
        description: C(MaxNoOfConcurrentIndexOperations).
      ndb_mgmd_time_between_epochs:
        type: int
        default: 100
        description: C(TimeBetweenEpochs), in milliseconds.
      ndb_mgmd_time_between_global_checkpoints:
        type: int
        default: 2000
        description: C(TimeBetweenGlobalCheckpoints), in milliseconds.
      ndb_mgmd_extra_parameters:
        type: dict
        default: {}
        description: Additional data node parameters, by their NDB names.
      ndb_mgmd_confirm_restart:
        type: str
        choices: [node, system, initial]
        default: node
        description:
          - The most disruptive restart type that a configuration change may require. A change that requires more fails.
          - Another address of a data node or of the management server requires V(system), which stops all data nodes.
      ndb_mgmd_confirm_new_configuration:
        type: str
        default: ''
        description:
          - Set this to the value of C(lambdafs_cluster_name) to configure data nodes that have data from the settings alone. It
            is required if neither a management server nor C(ndb_config.ini) in C(lambdafs_state_dir) has their configuration.
  run:
    short_description: Configure and start installed management servers
    description: Writes C(config.ini), and starts or reloads the servers.
    options: *options
  rolling_restart:
    short_description: Perform a rolling restart of the management servers that need one
    description: Run it on all management servers. It changes nothing else.
    options: *options
  verify:
    short_description: Verify that every NDB node is healthy
    description: Waits until every node is healthy, and reports those that are not.
    options: *options
  record_node_groups:
    short_description: Update the configuration after new data nodes have joined a node group
    description: Run it on all management servers, after the entry point C(grow) of the role C(ndb_sql) in the same run.
    options: *options
  memory:
    short_description: Compute the memory that a data node needs
    description: Runs on the control node, and sets the fact C(ndb_mgmd_needed_memory_mb).
    options: *options
  volume:
    short_description: Check that the data volumes of new data nodes are large enough
    description: Runs on the control node, and connects to no host.
    options: *options
  roll_back:
    version_added: 0.3.0
    short_description: Restore the data node parameters from before the last change
    description: Runs on any hosts of the cluster, and sets the fact C(ndb_mgmd_undone_changes) on them.
    options: *options
