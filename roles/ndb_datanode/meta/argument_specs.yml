---
argument_specs:
  main:
    short_description: Deploy the data nodes of an NDB cluster
    description:
      - Installs, configures and starts one data node on each host.
      - A changed unit or configuration causes a rolling restart, at most one node per node group at a time.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options: &options
      ndb_datanode_data_device:
        type: str
        default: auto
        description:
          - Block device of the data volume, such as V(/dev/nvme1n1). It is mounted at C(ndb_common_datanode_data_dir).
          - V(auto) selects the disk that an earlier run has formatted, or else the blank EBS volume that the collection's
            AWS inventory lists as C(/dev/sdf). Any other disk is formatted only if this setting names it. If there is no such
            disk, or the node already has data on the root volume, the root volume is used.
          - An empty string always selects the root volume.
      ndb_datanode_filesystem:
        type: str
        choices: [xfs, ext4]
        default: xfs
        description: File system to create on an empty data volume.
      ndb_datanode_start_timeout:
        type: int
        default: 600
        description:
          - Seconds to wait for a starting data node to reach its next start phase.
          - While the node reads its data, the timeout grows by one second for each 50 MiB of the host's memory.
      ndb_datanode_stop_timeout:
        type: int
        default: 120
        description: Seconds to wait for a data node to stop, which may include a cluster-wide checkpoint. Must be more than 30.
      ndb_datanode_known_file:
        type: path
        default: /var/lib/lambdafs/ndb-data-nodes.json
        description:
          - File on data nodes and management servers that records the IDs of all data nodes that have ever been started. The
            role uses it to distinguish a first start from data loss, and new nodes from failed ones.
      ndb_datanode_confirm_first_start:
        type: str
        default: ''
        description:
          - Set this to the value of C(lambdafs_cluster_name) to start an empty cluster although the data of the existing
            cluster is missing. The previous contents are then lost.
  preflight:
    short_description: Check hosts and settings before any change
    description: Run it on all data nodes. It changes nothing.
    options: *options
  run:
    short_description: Configure and start installed data nodes
    description: Run it on all data nodes, after the preflight checks and the installation.
    options: *options
  start:
    short_description: Configure and start the data nodes without waiting for them
    description: The first half of C(run), so that other plays can run while the nodes start.
    options: *options
  finish:
    short_description: Wait for the data nodes, and restart those that need it
    description: The second half of C(run). Run it after C(start) in the same run.
    options: *options
  rolling_restart:
    short_description: Perform a rolling restart of the data nodes that need one
    description: Restarts at most one node per node group at a time, and changes nothing else.
    options: *options
  new_nodes:
    short_description: Start the data nodes that are new to an existing cluster
    description: Run it on all data nodes, after the SQL nodes were restarted.
    options: *options
