---
argument_specs:
  main:
    short_description: Deploy a ZooKeeper ensemble
    description:
      - Installs, configures and starts one ZooKeeper server on each host, and joins the servers into one ensemble.
      - Changed settings cause a rolling restart, followers first and the leader last.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options: &options
      zookeeper_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_zookeeper_staying }}"
        description: Inventory names of the ensemble's hosts. There must be 1, 3, 5 or 7.
      zookeeper_leaving_hosts:
        type: list
        elements: str
        default: []
        description: The hosts in O(zookeeper_hosts) that the entry point C(remove_member) removes from the ensemble.
      zookeeper_leaving_ids:
        type: list
        elements: int
        default: []
        description: IDs of servers that are no longer in the inventory, which the entry point C(remove_member) also removes.
      zookeeper_first_server_id:
        type: int
        default: 0
        description: ID of the server whose C(lambdafs_index) is 0. Each server's ID is this value plus its index.
      zookeeper_install_method:
        type: str
        choices: [auto, package, archive, preinstalled]
        default: auto
        description:
          - Whether to install the distribution's package or Apache's archive, or to use a preinstalled ZooKeeper.
          - V(auto) uses O(zookeeper_archive) if it is set, then O(zookeeper_preinstalled_home) if ZooKeeper is there, then the
            package.
          - The role needs ZooKeeper 3.5 or newer. The package of Ubuntu 22.04 is older, so use V(archive) there.
      zookeeper_preinstalled_home:
        type: path
        default: /opt/zookeeper
        description: Directory of a ZooKeeper installation that comes with the machine image.
      zookeeper_archive:
        type: str
        default: ''
        description: URL of Apache's C(apache-zookeeper-VERSION-bin.tar.gz), or its path on the control node.
      zookeeper_archive_checksum:
        type: str
        default: ''
        description: SHA-512 checksum of the archive.
      zookeeper_archive_dir:
        type: path
        default: /opt
        description: Directory into which the archive is unpacked.
      zookeeper_stop_foreign_server:
        type: bool
        default: false
        description:
          - Whether to stop a server that C(zookeeper.service) did not start, such as one from C(zkServer.sh start). If false,
            such a server fails the run, as does the C(zookeeper.service) of a package.
      zookeeper_restart_asked:
        type: int
        default: 0
        description:
          - When a rolling restart was requested, in seconds since the epoch on the control node; 0 for no restart.
          - Servers that were started before that time are restarted.
      zookeeper_user:
        type: str
        default: zookeeper
        description: User that the server runs as.
      zookeeper_group:
        type: str
        default: zookeeper
        description: Group that the server runs as.
      zookeeper_conf_dir:
        type: path
        default: /etc/zookeeper/lambdafs
        description: Directory of C(zoo.cfg) and of the dynamic configuration files that ZooKeeper writes.
      zookeeper_super_password_file:
        type: path
        default: /etc/zookeeper/super-password
        description: File that holds the host's randomly generated password of the ZooKeeper super user. Only root can read it.
      zookeeper_data_dir:
        type: path
        default: /data/zookeeper
        description: ZooKeeper's C(dataDir).
      zookeeper_data_log_dir:
        type: path
        default: /disk2/zookeeper/logs
        description: ZooKeeper's C(dataLogDir).
      zookeeper_client_port:
        type: int
        default: 2181
        description: Port for clients.
      zookeeper_quorum_port:
        type: int
        default: 2888
        description: Port on which followers connect to the leader.
      zookeeper_election_port:
        type: int
        default: 3888
        description: Port for leader election.
      zookeeper_admin_port:
        type: int
        default: 8081
        description: ZooKeeper's C(admin.serverPort).
      zookeeper_metrics:
        type: bool
        default: true
        description:
          - Whether to export Prometheus metrics. The role uses ZooKeeper's metrics provider if the installation includes it,
            and otherwise runs an exporter.
      zookeeper_metrics_port:
        type: int
        default: 7000
        description: Port of the C(/metrics) endpoint.
      zookeeper_tick_time:
        type: int
        default: 2000
        description: ZooKeeper's C(tickTime), in milliseconds. Client sessions time out after 2 to 20 ticks without a heartbeat.
      zookeeper_init_limit:
        type: int
        default: 10
        description: ZooKeeper's C(initLimit), in ticks.
      zookeeper_sync_limit:
        type: int
        default: 5
        description: ZooKeeper's C(syncLimit), in ticks. The leader drops a follower that is silent for this long.
      zookeeper_max_client_connections:
        type: int
        default: 60
        description: ZooKeeper's C(maxClientCnxns), the connection limit per client address; 0 for no limit.
      zookeeper_autopurge_snapshots:
        type: int
        default: 3
        description: ZooKeeper's C(autopurge.snapRetainCount).
      zookeeper_autopurge_interval:
        type: int
        default: 24
        description: ZooKeeper's C(autopurge.purgeInterval), in hours.
      zookeeper_four_letter_words:
        type: list
        elements: str
        default: [conf, cons, mntr, ruok, srvr, stat]
        description: ZooKeeper's C(4lw.commands.whitelist). It must include V(conf), V(mntr) and V(srvr).
      zookeeper_extra_settings:
        type: dict
        default: {}
        description: Additional C(zoo.cfg) settings, by name.
      zookeeper_heap_mb:
        type: int
        default: 0
        description: JVM heap size in MiB. 0 uses half of the host's memory, at most 4000 MiB.
      zookeeper_jvm_options:
        type: list
        elements: str
        default: []
        description: Additional JVM options.
      zookeeper_open_files:
        type: int
        default: 65536
        description: Maximum number of open files.
      zookeeper_stop_timeout:
        type: int
        default: 60
        description: Seconds to wait for a server to stop.
      zookeeper_quorum_timeout:
        type: int
        default: 120
        description: Seconds to wait for a quorum, for followers to sync, and for a membership change.
      zookeeper_deployments:
        type: int
        description: Number of NameNode deployments. Defaults to C(lambdafs_namenode_deployments).
      zookeeper_tree_prefix:
        type: str
        default: namenode
        description: Name of a deployment's root znode, without the deployment's number.
      zookeeper_tree_prune:
        type: bool
        description:
          - Whether to delete the znodes of surplus deployments. Those of a deployment with a live NameNode are never deleted.
            Defaults to C(lambdafs_namenode_prune).
  run:
    short_description: Configure and start installed ZooKeeper servers
    description: Adds new servers. After a change of settings, restarts the followers one at a time and the leader last.
    options: *options
  tree:
    short_description: Create the znodes of the NameNode deployments
    description: Runs once, on one server of the ensemble.
    options: *options
  restart:
    short_description: Perform a rolling restart of the servers that need one
    description: Run it on all servers. It changes nothing else.
    options: *options
  verify:
    short_description: Verify the ensemble and its znodes
    description: Fails if members or znodes are missing, and sets the fact C(zookeeper_status).
    options: *options
  remove_member:
    short_description: Remove servers from the ensemble
    description: Removes C(zookeeper_leaving_hosts) and stops their servers. Run it on all servers, including those.
    options: *options
  image:
    short_description: Check that the AMI offers ZooKeeper 3.5 or newer
    description: Runs on the control node after the role C(preflight), if new EC2 instances are needed.
    options: *options
