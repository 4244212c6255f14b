---
ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: "The first release. ``site.yml`` deploys the network, ZooKeeper,\
        \ NDB, EKS, OpenWhisk, \u03BBFS and HopsFS from an empty AWS account and verifies\
        \ them. Further playbooks scale the clients, run benchmarks, print the status\
        \ and tear the deployment down."
    fragments:
      - 0.1.0.yml
    modules:
      - description: List the AWS resources of a cluster
        name: aws_deployment_info
        namespace: ''
      - description: Delete the AWS resources of a cluster
        name: aws_deployment_teardown
        namespace: ''
      - description: Check that an AWS account is ready for a deployment
        name: aws_preflight_info
        namespace: ''
      - description: Reserve private IP addresses for specific EC2 instances
        name: ec2_address_reservations
        namespace: ''
      - description: Collect the SSH host keys of a deployment's instances without
          trusting the network
        name: ec2_host_keys
        namespace: ''
      - description: Manage an EKS access entry
        name: eks_access_entry
        namespace: ''
      - description: List the access entries of an EKS cluster
        name: eks_access_entry_info
        namespace: ''
      - description: Manage an EKS add\-on
        name: eks_addon
        namespace: ''
      - description: List the add\-ons of an EKS cluster
        name: eks_addon_info
        namespace: ''
      - description: Manage an EKS cluster
        name: eks_cluster
        namespace: ''
      - description: List EKS clusters
        name: eks_cluster_info
        namespace: ''
      - description: Manage an EKS node group
        name: eks_nodegroup
        namespace: ''
      - description: List the node groups of an EKS cluster
        name: eks_nodegroup_info
        namespace: ''
      - description: Set properties in a Hadoop configuration file
        name: hadoop_config
        namespace: ''
      - description: Gather information about the Hadoop installation on a VM
        name: hadoop_vm_info
        namespace: ''
      - description: Install or upgrade a Helm release, and roll back on failure
        name: helm_release
        namespace: ''
      - description: "Run the \u03BBFS basic test on a driver"
        name: hopsfs_basic_test
        namespace: ''
      - description: "Format the \u03BBFS or HopsFS namespace in NDB once"
        name: hopsfs_format
        namespace: ''
      - description: Get the format state and inode count of a file system's database
        name: hopsfs_namespace_info
        namespace: ''
      - description: Test connectivity between the HopsFS client and its servers
        name: hopsfs_probe
        namespace: ''
      - description: Manage an IAM OpenID Connect provider
        name: iam_oidc_provider
        namespace: ''
      - description: List IAM OpenID Connect providers
        name: iam_oidc_provider_info
        namespace: ''
      - description: Upload an IAM server certificate under a name derived from its
          content
        name: iam_server_certificate
        namespace: ''
      - description: "Test connectivity between the \u03BBFS client and its servers"
        name: lambdafs_probe
        namespace: ''
      - description: Get the status of the nodes in an NDB cluster
        name: ndb_cluster_info
        namespace: ''
      - description: Write the configuration of an NDB cluster on a management server
        name: ndb_config
        namespace: ''
      - description: Gather information about the disk of an NDB data node
        name: ndb_datanode_info
        namespace: ''
      - description: Create node groups and redistribute data after adding NDB data
          nodes
        name: ndb_node_groups
        namespace: ''
      - description: Create and upgrade the metadata schema in NDB
        name: ndb_schema
        namespace: ''
      - description: Get the version, tables and drift of the metadata schema in NDB
        name: ndb_schema_info
        namespace: ''
      - description: Gather information about the NDB installation on a VM
        name: ndb_server_info
        namespace: ''
      - description: Write, read and delete a test row through an SQL node
        name: ndb_sql_probe
        namespace: ''
      - description: Check that the NameNode deployments fit on the invoker nodes
        name: openwhisk_capacity_info
        namespace: ''
      - description: Check that the images of the OpenWhisk chart can be pulled
        name: openwhisk_images_info
        namespace: ''
      - description: List a cluster's launch templates, Auto Scaling groups, subnets
          and security groups
        name: scaling_groups_info
        namespace: ''
      - description: Wait until Auto Scaling groups reach their desired capacity
        name: scaling_groups_wait
        namespace: ''
      - description: Run a program once in a transient systemd unit
        name: transient_unit
        namespace: ''
      - description: Get the state of transient systemd units
        name: transient_unit_info
        namespace: ''
      - description: Validate the settings of a deployment before any change
        name: validate_settings
        namespace: ''
      - description: Register the serverless NameNode deployments with OpenWhisk
        name: whisk_deployments
        namespace: ''
      - description: List the NameNode deployments that are registered with OpenWhisk
        name: whisk_deployments_info
        namespace: ''
      - description: Verify that OpenWhisk runs actions
        name: whisk_probe
        namespace: ''
      - description: Write the configuration of a ZooKeeper server
        name: zookeeper_config
        namespace: ''
      - description: Add servers to or remove servers from a running ZooKeeper ensemble
        name: zookeeper_ensemble
        namespace: ''
      - description: Get the status of the servers in a ZooKeeper ensemble
        name: zookeeper_info
        namespace: ''
      - description: Gather information about the ZooKeeper server on a VM
        name: zookeeper_server_info
        namespace: ''
      - description: Create the znodes of the NameNode deployments
        name: zookeeper_tree
        namespace: ''
    objects:
      role:
        - description: Create the key pair and the VMs of every tier
          name: aws_compute
          namespace: null
        - description: Start creating the EKS cluster
          name: aws_eks
          namespace: null
        - description: Create the VPC, subnets, gateways, public routes and security
            group
          name: aws_network
          namespace: null
        - description: Manage the Auto Scaling groups of the clients and HopsFS NameNodes
          name: aws_scaling
          namespace: null
        - description: "Benchmark utility of \u03BBFS and HopsFS"
          name: benchmark
          namespace: null
        - description: "Install and configure \u03BBFS and HopsFS drivers and clients"
          name: driver_vm
          namespace: null
        - description: Install OpenWhisk on the EKS cluster
          name: eks_openwhisk
          namespace: null
        - description: "Format \u03BBFS and HopsFS once"
          name: file_system
          namespace: null
        - description: Deploy HopsFS NameNodes
          name: hopsfs_namenode
          namespace: null
        - description: Shared settings and installation tasks of the NDB roles
          name: ndb_common
          namespace: null
        - description: Deploy the data nodes of an NDB cluster
          name: ndb_datanode
          namespace: null
        - description: Deploy the management servers of an NDB cluster
          name: ndb_mgmd
          namespace: null
        - description: Deploy the SQL nodes of an NDB cluster
          name: ndb_sql
          namespace: null
        - description: Check the settings and the AWS account before anything is created
          name: preflight
          namespace: null
        - description: Report the status of a deployment
          name: status
          namespace: null
        - description: Remove a deployment
          name: teardown
          namespace: null
        - description: Deploy a ZooKeeper ensemble
          name: zookeeper
          namespace: null
    plugins:
      filter:
        - description: Add administrators to the aws\-auth ConfigMap
          name: aws_auth_data
          namespace: null
        - description: Compose the benchmark utility's config.yaml
          name: benchmark_config
          namespace: null
        - description: Compose the manifest of a benchmark's results
          name: benchmark_manifest
          namespace: null
        - description: Get the menu entry and the answers that run a benchmark
          name: benchmark_plan
          namespace: null
        - description: Validate the settings of a benchmark
          name: benchmark_problems
          namespace: null
        - description: Compose the benchmark utility's workload.yaml
          name: benchmark_workload
          namespace: null
        - description: Find EKS node groups with too few ready nodes
          name: eks_node_problems
          namespace: null
        - description: Find EKS node groups and add\-ons that are not active
          name: eks_problems
          namespace: null
        - description: "Generate the Hadoop properties for \u03BBFS and HopsFS"
          name: hadoop_properties
          namespace: null
        - description: Plan changes to a deployment's EC2 instances
          name: instance_plan
          namespace: null
        - description: List the node groups of an NDB cluster that have lost their
            data
          name: ndb_lost_groups
          namespace: null
        - description: Estimate the minimum memory that a data node needs
          name: ndb_needed_memory
          namespace: null
        - description: Build the node list of an NDB cluster from the inventory
          name: ndb_nodes
          namespace: null
        - description: Validate the node list of an NDB cluster
          name: ndb_problems
          namespace: null
        - description: Group the data nodes of an NDB cluster into rolling restart
            rounds
          name: ndb_restart_rounds
          namespace: null
        - description: Build the DaemonSet that pre\-pulls runtime images on the invoker
            nodes
          name: openwhisk_image_puller
          namespace: null
        - description: Build the Helm values of the OpenWhisk chart
          name: openwhisk_values
          namespace: null
        - description: Plan changes to a deployment's launch templates and Auto Scaling
            groups
          name: scaling_plan
          namespace: null
        - description: Render a status report as plain text
          name: status_page
          namespace: null
        - description: Build a report of a cluster's resources and health
          name: status_report
          namespace: null
        - description: Plan the subnets to create or update
          name: subnet_plan
          namespace: null
        - description: Convert a known\_hosts file from instance IDs to addresses
          name: vm_known_hosts
          namespace: null
        - description: Validate the server list of a ZooKeeper ensemble
          name: zookeeper_problems
          namespace: null
        - description: Build the server list of a ZooKeeper ensemble from the inventory
          name: zookeeper_servers
          namespace: null
    release_date: '2026-11-29'
  0.10.0:
    changes:
      breaking_changes:
        - A benchmark's manifest has no percentiles where they would be biased, as
          for ``write`` and ``random_workload``. Check for them before your script
          reads them.
        - A bundle's ``SHA256SUMS`` in UTF-16 is rejected. Save it as UTF-8.
        - A connection variable that is a template of ``inventory_hostname`` is rejected
          in extra variables, in a play's variables and as ``ansible_become_user``.
          Move it to the inventory, and set ``ansible_become_user`` to ``root``.
        - A deployment keeps its NameNodes' image when the tag moves. To switch to
          the new image, run ``playbooks/upgrade.yml``.
        - A run with a damaged manifest stops the experiment and the drawing. Restore
          the file, or move the run's directory away.
        - An existing VPC without an internet gateway is rejected; use ``lambdafs_subnet_ids``.
          If an earlier release has attached a gateway to your VPC, delete it after
          the teardown.
        - Experiments need scipy. Install the requirements again, or rebuild the execution
          environment.
        - HopsFS's web server and ZooKeeper's AdminServer listen only on 127.0.0.1.
          Reach them through an SSH tunnel.
        - New deployments keep clients and NameNodes in one Availability Zone. To
          add runs to results from two zones, set ``lambdafs_single_zone`` to ``false``.
        - OpenWhisk's API gateway is not served. Call your own actions as web actions
          instead of through ``wsk api``.
        - OpenWhisk's internal load balancer admits only the deployment's subnets.
          First list other callers in ``eks_openwhisk_source_cidrs``.
        - Removing a network setting no longer restores its default, so that a forgotten
          settings file neither moves nor opens a deployment. Set the default explicitly.
        - The connection modes ``private`` and ``bastion`` need the private range
          of the control node or the bastion in ``lambdafs_operator_cidrs``.
        - The control node needs Python 3.14 or 3.15, and Ansible 15. Run ``make venv``,
          install the requirements in a new virtual environment, or rebuild the execution
          environment, which is now based on Fedora 45.
        - The queue's image is ``haproxy:3.0.26``. First add it to your mirror of
          the images, if you have one.
        - The teardown deletes your own tables, the results of AWX jobs, and a stopped
          deployment only with the ``confirm_data_loss`` that it prints. Add that
          to your scripts, and run ``awx.yml`` again.
        - Your own machines get a firewall. First list Prometheus and other clients
          outside the inventory in ``lambdafs_operator_cidrs``, or set ``lambdafs_firewall``
          to ``false``.
        - "\u03BBFS's NameNodes require a generated key. Restart client programs that\
          \ run during the upgrade, and add ``serverless.openwhisk.auth`` to configurations\
          \ of your own."
        - "\u03BBFS's metadata cache is off, because it returned deleted entries.\
          \ Experiments turn it on while they measure \u03BBFS. To keep it for single\
          \ benchmarks, set ``lambdafs_namenode_cache`` to ``true``."
      bugfixes:
        - A delegated task reaches the host that it names if a connection variable
          is a template. If your inventory has one, run ``rolling_restart.yml`` and
          ``backup.yml`` again.
        - A drawing loses no number and computes none from a part of the files. A
          series has one baseline, runs of different deployments are separate series,
          and figures ignore your ``matplotlibrc``.
        - An experiment postpones unattended upgrades, waits for Spot capacity and
          then continues On-Demand, and forecasts only from comparable runs.
        - Data nodes and ZooKeeper servers that have lost only their data count as
          lost, and start no empty cluster.
        - No acknowledged write is lost when all data nodes stop without a management
          server, as during its replacement.
        - Preflight detects VPC Block Public Access, and a failed request leaves no
          second VPC, gateway or address.
        - The queue no longer runs a request whose client has left.
        - The status of NDB is not healthy when it is out of memory or API slots.
          Its management server can write the cluster log.
        - The teardown keeps an IAM role that somebody else uses, and its plan gives
          the age of the newest backup.
        - Upstream's software starts on Ubuntu 24.04. An exported bundle has the libraries
          that its native code needs; if a host rejects an earlier bundle, export
          it again.
        - With amazon.aws 12, ``teardown.yml`` no longer fails when it looks for the
          instances that use a role.
      minor_changes:
        - Any Hadoop property can be an experiment's axis. A system that the axis
          does not affect is measured once, and the directory ``repeat`` of the results
          repeats the experiment.
        - Each run is reduced to ``summary.json``, from which tables and figures are
          drawn. Draw earlier results once before you delete their logs.
        - "The JVM options of \u03BBFS's NameNodes are in ``eks_openwhisk_namenode_jvm_options``,\
          \ and ``renew_now=namenode_key`` rotates their key."
        - The playbook ``namenode_jar.yml`` deploys a rebuilt jar, and fails with
          the NameNode's exception if it does not start.
        - The setting ``lambdafs_subnet_ids`` deploys into existing private subnets,
          without any public address.
        - hadoop_config - add the option ``temporary_properties``.
        - whisk_deployments, whisk_deployments_info - add the option ``key``.
      release_summary: The defaults give no stale answer, lose no acknowledged write
        and serve no stranger. To upgrade, install the requirements again, take the
        steps under "Breaking Changes", and run ``site.yml``. It restarts NDB, ZooKeeper,
        OpenWhisk and the NameNodes once. ``docs/porting.md`` has the details.
      removed_features:
        - An inventory of your own machines in the checkout's root. Move it to ``inventory/own``,
          and pass ``-i inventory/own``.
        - Only the names under "What is public" in ``docs/installation.md`` remain.
          Call those instead of internal plugins, entry points and playbooks; instead
          of ``playbooks/ndb.yml``, run ``site.yml --tags ndb``.
        - Settings in ``playbooks/group_vars``, and paths relative to ``playbooks``.
          Move the settings to ``group_vars/all/settings.yml``, and make the paths
          absolute.
    fragments:
      - 0.10.0.yml
    release_date: '2027-01-08'
  0.11.0:
    changes:
      breaking_changes:
        - A new deployment stores HopsFS in its own database, ``hopsfs_metadata``,
          and ``confirm_format`` erases both file systems. Existing deployments keep
          their databases. To share one, or to restore a backup of a shared one, first
          run ``site.yml -e lambdafs_hopsfs_database=vanilla_hopsfs``.
        - A property's value in an experiment's file arrives as typed. Write ``true``,
          ``false`` and ``1000`` instead of ``on``, ``off`` and ``1_000``; to keep
          the stored runs of ``0.50``, write ``0.5``. Give ``benchmark_workload_extra``
          only numbers, booleans and plain ASCII text.
        - An experiment rejects a property that the build does not know. Correct the
          name, or list it in ``declared_properties``.
        - An experiment's file with a secret is rejected. Move the secret to ``driver_vm_properties``
          or ``file_system_namenode_properties``.
        - An omitted ``backup_keep`` is the number that was last set, but at least
          7. To let earlier backups expire, run ``backup.yml`` once with ``backup_keep``
          set.
        - An omitted ``backup_location`` is the one that was last set. To return to
          the default, run ``backup.yml`` once with ``-e backup_location=~/lambdafs-backups``.
        - 'Each repetition of an experiment has restarted NameNodes and its own warm-up
          runs. Stored runs that shared their NameNodes are measured again, and their
          tables stay in ``earlier/``. To keep the duration of a file with ``warmup_trials``,
          set ``warmups: 0``.'
        - On your own machines, ``eks_openwhisk_persistence`` defaults to ``true``,
          so the next ``site.yml`` initializes OpenWhisk's database again, and the
          nodes must reach GitHub. If the run names actions or keys of your own, move
          them as ``docs/openwhisk.md`` describes, or keep the setting ``false``.
        - The collection needs kubernetes.core 6.6, and its locks have the current
          urllib3, which rejects Kubernetes certificates without key identifiers or
          a key usage. Install the requirements again; the error names the remedies
          for such a cluster.
        - The firewall of your own machines admits only the Kubernetes nodes that
          can run NameNodes. First add the nodes of other pods that connect, such
          as Prometheus, to ``lambdafs_operator_cidrs``. With Cilium, allow the kubeconfig's
          user to list ``ciliumnodes``.
        - The role ``ndb_datanode`` formats only the data volume of the collection's
          EC2 instances. Name any other new disk in ``ndb_datanode_data_device``.
        - '``lambdafs_eks_endpoint_private`` set to ``false`` is rejected unless ``lambdafs_eks_endpoint_cidrs``
          admits the nodes'' NAT gateway. Behind a transit gateway or a firewall,
          set it to ``true``.'
        - '``ratios.csv`` has further rows for p99. Select its rows by the column
          ``metric``.'
        - '``restore.yml`` no longer skips a newer backup. If the newest has a ``backup_name``,
          is a safety backup, or is from another deployment, add ``-e backup_name=NAME``.'
        - '``site.yml`` and ``namenode_jar.yml`` always deploy the jar of the bundle
          in ``lambdafs_software``. To keep a jar of your own, add ``eks_openwhisk_namenode_jar``
          to your settings.'
        - '``site.yml`` and ``start.yml`` reject another NDB version, archive or installation
          method. Run ``playbooks/upgrade.yml``. In your own playbook, take a backup
          and set ``ndb_common_upgrade=true``.'
        - helm_release - an upgrade that would delete a PersistentVolumeClaim with
          data is rejected. To remove one, first run ``kubectl delete pvc NAME --wait=false``.
      bugfixes:
        - '**Verify your backups.** A backup could hold one data node''s part twice
          and lack another''s, for example if the control node was a data node''s
          host, and cannot be restored then. ``playbooks/backup.yml --tags list``
          shows it as ``DAMAGED``; take a new one.'
        - A drawing keeps an edited table or caption, writes no text that a spreadsheet
          evaluates, and gives a system the same color in every figure.
        - A forgotten database name, data directory, StorageClass or release name
          no longer starts an empty service beside the data, or deletes it. The settings
          reference lists what a deployment remembers.
        - A new core node group with one node stays in the Availability Zone of OpenWhisk's
          volumes. To correct an existing group, delete it and run ``site.yml``.
        - A property that is removed from the settings is removed from Hadoop's files.
          Those that you removed before this release stay until you delete them from
          the files.
        - A run continues if AWS's response to a request was lost, or MySQL's repository
          key was renewed. Preflight rejects a Kubernetes API that the nodes could
          not reach, and a runtime image that was deleted.
        - A task for another host no longer runs on the control node if one host has
          ``ansible_connection=local``.
        - An incomplete copy of the samples no longer gives wrong latencies, the Spotify
          workload's failed operations are counted, and runs on different versions
          of NDB or ZooKeeper are separate series.
        - An interrupted experiment no longer leaves the metadata caches on, which
          return stale data.
        - Retention no longer counts a link to a backup as a second backup, and a
          restore no longer fails if a NameNode's pod ends just before it is deleted.
        - Stopping data nodes while no management server runs no longer loses acknowledged
          rows.
        - The execution environment can be built, and the AWX jobs that need OpenWhisk
          work. A Python or ansible-core that is too old is named as the cause.
        - The firewall no longer restarts every second on Debian 13, admits NameNodes
          under Cilium's native routing, and is planned in less than a second for
          500 hosts.
        - '``namenode_jar.yml`` rolls back if the NameNode does not start, and accepts
          a jar below ``/root``.'
        - '``status.yml`` lists the same problems in every format, reports an invoker''s
          expiring token, and no longer reports a deployment with one file system
          as degraded.'
      major_changes:
        - The key ``variants`` of an experiment lists jars, bundles, properties and
          settings. One command deploys them in turns, compares them with the first
          one, and restores the deployment. ``docs/comparison.md`` leads from an empty
          AWS account to a published comparison.
      minor_changes:
        - A run that changes a parameter of NDB prints its old and new value, and
          that the data nodes will restart.
        - An experiment's key ``metrics`` reads your own counters from the NameNodes'
          logs, and its key ``clients`` is optional.
        - Figures and ratios have the p99 latency, and single operations get a latency
          distribution. The tables have the columns ``series``, ``variant`` and ``point``.
          Only a caveat with the word "emulated" or "fake" is red.
        - '``experiment.yml --tags abandon`` removes the VMs, files and settings of
          an interrupted experiment, and keeps its results.'
        - '``make venv`` downloads Python 3.14 if the system lacks it, as Debian 12
          and 13 do.'
        - '``scripts/check.py FILE`` checks an experiment''s file without a deployment,
          and prints its runs, duration and cost.'
        - '``scripts/draw.py RESULTS --publish DIR`` writes a copy of the results
          without paths, names and secrets. Its ``repeat/`` has the jars, versions,
          settings and commands that repeat the experiment.'
        - hadoop_config - add the option ``overrides``.
        - helm_release - add the option ``node_volumes``.
      release_summary: "One command compares builds of \u03BBFS, and its results can\
        \ be published and repeated. This release also mends backups that lacked a\
        \ data node's part, and a firewall that could stay open. To upgrade, run ``make\
        \ venv`` or rebuild the execution environment, take the steps under \"Breaking\
        \ Changes\" and \"Security Fixes\", and run ``site.yml`` with unchanged settings.\
        \ It restarts NDB's data nodes, parts of OpenWhisk and the NameNodes once.\
        \ ``docs/porting.md`` has the details. The release is tested against an emulated\
        \ AWS and on containers, and has not run on real AWS."
      security_fixes:
        - CouchDB with persistence no longer logs OpenWhisk's API keys, and its Job
          no longer logs the password. If you collect pod logs, delete the earlier
          ones. In a new database, three unused accounts no longer have published
          passwords.
        - On your own machines, ZooKeeper, NDB and HopsFS no longer start without
          the firewall, and stopping its unit no longer opens the ports. To open them,
          set ``lambdafs_firewall`` to ``false``.
        - Results stored ``ssl.keystore.pass``, Hadoop's other sensitive keys, and
          passwords in ``workload_extra``. If you have shared results, change such
          a secret, and share copies from ``draw.py --publish`` instead.
        - "\u03BBFS's NameNodes no longer log their key or the NDB password. Earlier\
          \ logs can hold both, so run ``playbooks/renew.yml -e renew_now=namenode_key,ndb_password``."
    fragments:
      - 0.11.0.yml
    release_date: '2027-01-10'
  0.2.0:
    changes:
      breaking_changes:
        - APT holds MySQL's packages at the cluster's version. Set ``ndb_common_package_version``
          to allow another.
        - "HopsFS runs without its metadata cache, like the baseline of the \u03BB\
          FS paper. Clients can read stale metadata until the last NameNode has restarted,\
          \ so stop HopsFS workloads for that run, or set ``lambdafs_hopsfs_cache``\
          \ to ``true``."
        - New backups are compressed, and earlier versions of the collection cannot
          restore them. Earlier backups still restore.
        - Playbook fragments moved to ``playbooks/fragments``; their former names
          still import them. Their ``playbook_dir`` moved too, so give archives and
          the state directory as absolute paths, and move settings from ``playbooks/group_vars``
          to ``group_vars/all.yml``.
        - Playbooks reject ``--tags`` and ``--skip-tags`` that they do not have or
          that would leave their job incomplete, and a ``--limit`` without the hosts
          that they need. All but ``verify.yml`` need ``localhost``. See ``docs/tags.md``.
        - Stored experiment results of ``hopsfs`` open as HopsFS+Cache. Running such
          an experiment again moves its directory to ``NAME-earlier`` and repeats
          all measurements. Runs in which more than ``benchmark_max_failed_percent``
          (1) of the operations fail are not averaged.
        - The included IAM policy needs the permissions boundary ``role-boundary.json``,
          and covers only the default EKS cluster name and no existing VPC. For other
          settings, generate it with ``iam_policy.yml``. Growing a volume needs ``ec2:ModifyVolume``.
        - The inventory fails if EC2 cannot be queried. Without AWS credentials, add
          ``-i localhost,`` to commands such as ``--syntax-check``.
        - The next ``site.yml`` restarts OpenWhisk's invokers once, because the pause
          grace is now 10 seconds, and the HopsFS NameNodes one at a time, because
          they get more RPC handlers and heap. No data changes. Do not run it during
          a benchmark.
        - The nodes of new EKS node groups carry the tags ``Project`` and ``Cluster``.
          Your own ``amazon.aws.aws_ec2`` inventory must exclude instances with the
          tag ``eks:nodegroup-name``. Update all control nodes of a deployment.
        - With the install method ``auto``, ``ndb_common_archive`` and ``zookeeper_archive``
          take precedence over the software of the AMI. If you set one and run upstream's
          AMIs, run ``upgrade.yml``, or set the install method to ``preinstalled``.
        - eks_openwhisk - a public load balancer admits only ``eks_openwhisk_source_cidrs``
          (by default the ranges that may use SSH) and the deployment's own addresses,
          and accepts only TLS on port 80.
        - ndb_datanode - an instance store becomes the data volume only if ``ndb_datanode_data_device``
          names it.
        - "\u03BBFS clients send ``lambdafs_random_http_percent`` (1) of their requests\
          \ over HTTP, which lets OpenWhisk add NameNodes. Set it to ``0`` for the\
          \ former behavior."
      bugfixes:
        - A control node without the state directory no longer replaces the database
          password, unless ``confirm_new_password`` is set.
        - An unreachable host ends the run. Later plays could still stop or terminate
          instances, or discard the old password.
        - NDB installs on Ubuntu 24.04 and Debian 13, and with MySQL's current signing
          key.
        - No committed row is lost when all NDB instances shut down together.
        - No message advises terminating an instance that may hold data.
        - Operating system upgrades no longer restart the services of all instances
          at once.
        - Settings that Ansible would ignore or misread, such as misspelled names,
          are rejected before the first change.
        - Teardown also removes the EKS log group, and no longer waits for volumes
          after a stop.
        - The database account can read ``ndbinfo``, without which no NameNode starts.
        - The inventory finds all instances with amazon.aws 11.2 and newer, and reads
          ``-e`` and ``group_vars/all.yml``.
        - driver_vm - ``driver_vm_kubeconfig`` gives the driver a working, read-only
          ``kubectl``.
        - driver_vm, file_system - with a static inventory, clients get all its ZooKeeper
          and NDB servers, regardless of the counts.
        - "eks_openwhisk - API calls run on the \u03BBFS driver with any inventory,\
          \ and the default 20 NameNodes fit on the default nodes."
        - ndb_cluster_info - a wait continues if the management server fails between
          two queries. This could abort a rolling restart.
        - ndb_datanode - a new disk is no longer mounted over existing data, and the
          wait for a start lasts as long as its phases advance.
        - ndb_schema - databases get the missing default of ``hdfs_variables.value``.
          A format used to empty the tables and then fail.
        - zookeeper - ``server.N``, ``weight.N`` and ``group.N`` in ``zookeeper_extra_settings``
          are rejected, since the role manages the members.
        - zookeeper - an ensemble can shrink when its leader is among the removed
          servers.
      major_changes:
        - A deployment remembers its sizing in AWS, and a default no longer overrides
          it. To undo a setting, set the old value. Instance types change in place
          with ``confirm_resize``, and volumes grow online.
        - The collection runs on unpatched ansible-core 2.19 to 2.22. The optional
          callback ``lambdafs.cluster.accelerator`` makes runs faster; ``LAMBDAFS_ACCELERATOR=off``
          disables it.
        - '``awx.yml`` creates the project, inventory, job templates and workflows
          in AWX. With ``lambdafs_state_store=parameter_store``, all control nodes
          share the deployment''s secrets and lock.'
        - '``backup.yml`` and ``restore.yml`` back up NDB, ZooKeeper''s tree, settings
          and secrets without downtime, to a directory or S3. A restore verifies the
          backup and takes a safety backup before it drops any data. ``--tags drill``
          tests one beside the live database.'
        - '``experiment.yml`` runs a series of benchmarks from one file, with any
          setting as an axis, and draws throughput, latency and cost. Included files
          cover the Spotify workload and fault tolerance.'
        - '``rolling_restart.yml``, ``upgrade.yml`` and ``renew.yml`` restart servers,
          upgrade ZooKeeper, NDB and OpenWhisk, and rotate certificates, keys and
          passwords as rolling operations.'
        - '``stop.yml`` stops the instances, keeps the data and reports the remaining
          costs. ``start.yml`` starts them again.'
      minor_changes:
        - Every playbook that needs SSH admits the control node's current address.
          Such rules expire after 30 days without use.
        - Helm 4 is supported in addition to Helm 3.
        - Instances without an AMI get Ubuntu 24.04, and new ones get the build that
          the deployment already runs.
        - New NDB data volumes have 256 GiB instead of 128. New settings control the
          IOPS and throughput of gp3 volumes.
        - Preflight finds missing software, control node programs, IAM permissions,
          quotas and container images before anything is created.
        - Task names, messages and documentation are reworded. Update scripts that
          match them or use ``--start-at-task``.
        - The ``module_utils`` are grouped by tier. Their former names still work.
        - The action group ``group/lambdafs.cluster.aws`` sets ``module_defaults``
          for the AWS modules, including those of ``amazon.aws``.
        - The collection includes the definition of an execution environment.
        - The directory ``examples`` has a static inventory and playbooks that use
          the roles on their own.
        - Upstream's ``config_aws.yaml`` and ``config_eks.yaml`` are accepted as settings.
        - '``lambdafs_size=trial`` is a complete deployment for less than 2 dollars
          an hour. Preflight and the status page show the hourly cost, and a failed
          run ends with the resources that are billed.'
        - "``lambdafs_software`` names a bundle with the software of \u03BBFS and\
          \ HopsFS for regions without upstream's AMIs. ``export_software.yml`` writes\
          \ one from running drivers."
        - '``monitoring.yml`` exposes metrics for your Prometheus, with alerts and
          a dashboard. ``status_html`` writes the status page as HTML.'
        - '``site.yml`` repairs or reports drift in instance tags, security group
          rules, OpenWhisk''s objects, node group sizes, systemd drop-ins and binaries.'
        - eks_openwhisk - images can come from a mirror and be pinned by digest.
      release_summary: This release adds day-two operations (backup and restore, rolling
        restarts and upgrades, key rotation, stop and start, resizing), experiments
        and AWX, and supports Ansible 12 to 15. It is tested against an emulated AWS
        and has not run on real AWS. Read the porting guide before you run it on an
        existing deployment.
      security_fixes:
        - Compiled templates, including those from vaulted files, were stored in clear
          text under ``TMPDIR``. The next run removes them.
        - New EKS node groups have encrypted volumes and require IMDSv2.
        - The operator's IAM policy no longer allows changing or deleting other people's
          Auto Scaling groups, EKS clusters, volumes, security groups, routes and
          load balancers.
        - eks_openwhisk - changing ``eks_openwhisk_internal`` recreates the load balancer,
          which used to stay on the internet.
        - hopsfs_namenode - the database password no longer appears in the journal.
        - zookeeper - passwords in ``zookeeper_extra_settings`` no longer appear in
          diffs or logs.
    fragments:
      - 0.2.0.yml
    modules:
      - description: Get the AWS prices of a deployment's resources
        name: aws_prices_info
        namespace: ''
      - description: List, verify or open the backups of a deployment
        name: backup_info
        namespace: ''
      - description: Start, seal and prune the backups of a deployment
        name: backup_set
        namespace: ''
      - description: Transfer parts of a backup between a data node and its store
        name: backup_transfer
        namespace: ''
      - description: Count the failed operations of a benchmark run
        name: benchmark_log_info
        namespace: ''
      - description: Record the sizing of a deployment in AWS
        name: deployment_sizing
        namespace: ''
      - description: Share a deployment's state between control nodes
        name: deployment_state
        namespace: ''
      - description: Grow the file systems on EBS volumes that were enlarged
        name: ebs_file_systems
        namespace: ''
      - description: Allow SSH access to a deployment from the control node
        name: ec2_ssh_access
        namespace: ''
      - description: List the runs of an experiment that have no result yet
        name: experiment_info
        namespace: ''
      - description: Draw the results of experiments
        name: experiment_report
        namespace: ''
      - description: Require proof that a check passed on every host before a destructive
          step
        name: guard
        namespace: ''
      - description: List the files of a Hadoop client that differ from their desired
          state
        name: hadoop_config_info
        namespace: ''
      - description: Get information about several IAM roles at once
        name: iam_roles_info
        namespace: ''
      - description: "Find the jar of \u03BBFS's serverless NameNodes"
        name: namenode_jar_info
        namespace: ''
      - description: Take an online backup of an NDB cluster
        name: ndb_backup
        namespace: ''
      - description: Manage a data node's part of a backup
        name: ndb_backup_part
        namespace: ''
      - description: Check that a backup can be restored into an NDB cluster
        name: ndb_restore_info
        namespace: ''
      - description: Stage and load a data node's share of a backup
        name: ndb_restore_part
        namespace: ''
      - description: Rotate the password of a MySQL account without downtime
        name: ndb_sql_password
        namespace: ''
      - description: Wait for NDB data nodes to start as long as they make progress
        name: ndb_start_wait
        namespace: ''
      - description: Create the tables that a backup is restored into
        name: ndb_tables
        namespace: ''
      - description: Get the row counts of the tables in an NDB cluster
        name: ndb_tables_info
        namespace: ''
      - description: Pack the software of a driver into the archives of a software
          bundle
        name: software_archives
        namespace: ''
      - description: Add downloaded archives to a software bundle
        name: software_bundle
        namespace: ''
      - description: Check that new drivers, clients and HopsFS NameNodes will have
          their software
        name: software_preflight_info
        namespace: ''
      - description: Reject tags and limits that would leave the job of a playbook
          incomplete
        name: validate_scope
        namespace: ''
      - description: Check that no setting is defined where it would be ignored
        name: validate_sources
        namespace: ''
      - description: Write all files of a service in one call
        name: vm_files
        namespace: ''
      - description: Save all znodes to a file, or restore them
        name: zookeeper_copy
        namespace: ''
    objects:
      role:
        - description: Look up AWS prices
          name: aws_prices
          namespace: null
        - description: Create the AWX objects for a deployment
          name: awx
          namespace: null
        - description: Back up and restore a deployment
          name: backup
          namespace: null
        - description: Expose the metrics of a VM to Prometheus
          name: deployment_metrics
          namespace: null
        - description: Series of benchmarks, and their figures
          name: experiment
          namespace: null
        - description: Generate new certificates, keys and passwords when they are
            due
          name: renew
          namespace: null
        - description: Request a rolling restart of a tier
          name: restart
          namespace: null
        - description: Write a software bundle from running drivers
          name: software_export
          namespace: null
        - description: Load and lock the state of a deployment
          name: state
          namespace: null
        - description: Plan an upgrade of ZooKeeper, NDB and OpenWhisk
          name: upgrade
          namespace: null
    plugins:
      callback:
        - description: Speed up the tasks of this collection by patching ansible\-core
          name: accelerator
          namespace: null
        - description: Print only changes, failures and long\-running tasks
          name: changes
          namespace: null
        - description: Print what a failed deployment leaves running, and what it
            costs
          name: running_costs
          namespace: null
      connection:
        - description: Run modules on the control node in a fork of the Ansible worker
            process
          name: forked
          namespace: null
      filter:
        - description: Parse a string as a dictionary
          name: as_dict
          namespace: null
        - description: Parse a string as a list
          name: as_list
          namespace: null
        - description: Compute the hourly cost of a deployment
          name: aws_costs
          namespace: null
        - description: Estimate the hourly cost of planned instances and services
          name: aws_planned_costs
          namespace: null
        - description: Build an AWX survey from argument specs
          name: awx_survey
          namespace: null
        - description: Format costs as text
          name: cost_lines
          namespace: null
        - description: List the files on a VM that differ from their desired state
          name: differing_files
          namespace: null
        - description: Report servers that conflict with an NDB node
          name: ndb_foreign_server
          namespace: null
        - description: Estimate the disk space that a data node needs
          name: ndb_needed_disk
          namespace: null
        - description: Check that the inventory and the playbook target the same deployment
          name: other_deployment
          namespace: null
        - description: Plan scaling Auto Scaling groups to zero
          name: scaling_stop
          namespace: null
        - description: Select the files of a state directory that control nodes share
          name: shared_state
          namespace: null
        - description: Choose the archive for each part of a file system's software
          name: software_sources
          namespace: null
        - description: Render a status report as HTML
          name: status_html
          namespace: null
        - description: Check that the inventory covers all VMs of a deployment
          name: vm_problems
          namespace: null
      inventory:
        - description: EC2 instances of the deployment that the settings name
          name: deployment
          namespace: null
      lookup:
        - description: List the archives of a software bundle
          name: software_bundle
          namespace: null
    release_date: '2026-12-26'
  0.3.0:
    changes:
      breaking_changes:
        - Earlier experiment results still open, but do not count as done, because
          their build is unknown. Running such an experiment again repeats its measurements.
        - Earlier releases cannot restore new backups. Earlier backups still restore,
          and a difference in their table checksums is a warning.
        - "HopsFS now has access times off, like \u03BBFS. The next run does a rolling\
          \ restart of running HopsFS NameNodes. To keep access times in HopsFS alone,\
          \ set ``dfs.namenode.accesstime.precision`` to 3600000 in ``driver_vm_properties``."
        - If you deployed your own software, run ``site.yml`` once with the same software
          settings, so that the deployment records them.
        - The collection depends on ``community.aws``, which PyPI's ``ansible`` package
          includes.
        - The next ``site.yml`` upgrades OpenWhisk's release, which restarts its controllers,
          schedulers, invokers and NameNodes once. No data changes. Do not run it
          during a benchmark.
        - The region of the AWS profile is used, as by the AWS CLI. If your deployment
          is in us-east-1 and your profile names another region, playbooks now ask
          you to set ``lambdafs_region``.
        - Without ``HOME``, the state, the SSH key and backups are in the account's
          home directory. Move backups that are in ``/lambdafs-backups`` there.
        - restore.yml - needs ``-e confirm_restore=CLUSTER_NAME`` after an interrupted
          restore too.
      bugfixes:
        - A ``DataMemory`` that is too small for the data is rejected, also if it
          is computed from an instance type. Lowering it needs a started data node,
          or ``ndb_mgmd_confirm_restart=system``.
        - A login to an SQL node that hangs times out instead of blocking the run.
        - A new instance type of data nodes is checked against their running configuration,
          and for stopped ones against the saved copy.
        - A profile beside access keys in the environment gives one message that names
          the variables.
        - A rejected instance type or volume setting is no longer remembered. Neither
          is an unconfirmed instance type, so pass it again with ``confirm_resize``.
        - A run without ``lambdafs_software`` no longer returns the drivers to the
          AMI's build.
        - A volume that EC2 cannot modify yet no longer blocks ``site.yml`` and ``start.yml``.
          They do everything else, and then fail with the time to retry.
        - Backup retention no longer removes the backups of a deployment of the same
          name in another account, region or project.
        - Benchmarks and the basic test run the client of the deployed Hadoop instead
          of the copy in their own jar. The manifest records the jar of the client
          classes.
        - OpenWhisk's load balancer no longer spreads into subnets of others in a
          shared VPC. The next run creates one Helm revision for this.
        - Subnets, security groups, key pairs and IAM roles of others are no longer
          taken over because of a matching CIDR or name, and routes that others added
          to the deployment's route tables stay.
        - Teardown no longer deletes what Kubernetes created for another, deleted
          EKS cluster of the same name.
        - The accelerator also forks ``command``, ``copy`` and ``template`` on the
          control node.
        - The last lines of a failing HopsFS NameNode reach its journal. Its unit
          changes, so the next run restarts these NameNodes one at a time.
        - With ``lambdafs_state_store=parameter_store``, ``site.yml`` no longer fails
          on the checkout of OpenWhisk's chart, which it tried to store.
        - Writing a benchmark's manifest no longer takes seconds for each client VM.
        - '``stop.yml`` stops instances whose ``Component`` tag was edited or removed,
          and fails if an instance still runs.'
        - aws_compute role - retries the start of an instance for two minutes while
          EC2 reports ``LaunchPlan instance type does not match`` after a change of
          the instance type.
        - aws_eks role - the cached Kubernetes token is discarded when the SSO login
          changes or the cluster rejects the token.
        - backup.yml - a full database can be backed up on the default volumes. The
          space check counts only the rows that each data node writes, and compression
          frees their space as it proceeds.
        - backup.yml - fails if the state directory lacks the database password, the
          drivers' SSH key or the passphrase of earlier backups. It used to store
          no secrets, and retention then removed the backups that had them. ``restore.yml
          --tags state`` fails for such a backup.
        - backup.yml - in S3, a backup that lacks ``SHA256SUMS`` is no longer deleted
          or silently skipped, and an unreadable manifest no longer blocks all backups
          and restores. Both stores list such a backup as ``DAMAGED`` (formerly ``INCOMPLETE``),
          keep it, and warn about it.
        - backup.yml, restore.yml - parts on a data node's volume now leave room for
          the growth of its checkpoints and redo log. A restore that fails before
          the drop removes its parts, and the next backup removes those of a killed
          drill or restore unless they are needed to finish it.
        - benchmark role - ``benchmark_paths_file`` can be a path relative to the
          working directory, or start with ``~``.
        - driver_vm - a local software archive can now be a symbolic link.
        - eks_openwhisk - NameNodes with an old jar, configuration or database password
          are stopped, and so are those of deployments that are pruned. They used
          to run for up to an hour.
        - eks_openwhisk - ``site.yml`` recovers OpenWhisk from a restart of etcd,
          as in an EKS upgrade, from an invoker that started before CouchDB, and from
          a deleted Service of the controller.
        - eks_openwhisk - a release that is ``uninstalling`` or a namespace that is
          terminating no longer blocks every run.
        - eks_openwhisk - an empty CouchDB is initialized, as after a lost volume
          or Ctrl-C during the first install.
        - eks_openwhisk role - ``db.wipeAndInit`` in ``eks_openwhisk_values`` applies
          only to a first install, where it used to empty the database at each upgrade.
          An external CouchDB (``db.external``) is wiped and initialized only with
          that value.
        - eks_openwhisk role, helm_release, openwhisk_images_info - variables such
          as ``HELM_DRIVER``, ``HELM_KUBECONTEXT`` and ``GIT_DIR`` are ignored. With
          ``HELM_DRIVER=configmap``, a run installed OpenWhisk again and wiped its
          database.
        - experiment - a new build or a changed Hadoop property is measured again,
          and is never averaged with the previous one.
        - experiment - every run starts from the same namespace, and an experiment
          deletes the files that it created.
        - experiment - repetitions of the Spotify workload no longer replay the same
          rates.
        - "experiment - the cost of \"NameNodes only\" uses the same rates for \u03BB\
          FS and HopsFS."
        - 'experiment.yml - an experiment with client VMs that skips a system, such
          as ``systems: [lambdafs]``, no longer fails after its last run. It draws
          the figure and removes the client VMs.'
        - helm_release - if Helm has no record of a release whose claims or workloads
          exist, the module adopts them without ``first_values``, so OpenWhisk's database
          keeps its data.
        - inventory - SSH works with many keys in ssh-agent, and with a space in ``lambdafs_state_dir``.
        - lambdafs_probe - retry a NameNode whose container failed to start or crashed,
          which OpenWhisk reports with HTTP status 400.
        - playbooks - settings in ``playbooks/group_vars`` and paths based on ``playbook_dir``
          work again, as they did in 0.1.0.
        - playbooks - with EKS, variables that would send Kubernetes requests to another
          cluster or as another user, such as ``K8S_AUTH_HOST``, are rejected.
        - preflight - the vCPU quota check counts the running VMs of Auto Scaling
          groups whose count is not set.
        - preflight - warns if the volume of a new data node cannot also hold its
          share of the backup of a full database.
        - preflight role - a key that has a passphrase, or no file, must be in ssh-agent.
          The run used to fail only after it had created the instances. The commands
          that repair a key file now work for paths with spaces.
        - preflight role - a missing permission or permissions boundary stops the
          run. Under the generated policy it only caused a warning, and the run failed
          after it had created billed resources.
        - preflight role - simulates each action on a well-formed ARN of its own resource
          type. The IAM policy simulator denies any other ARN, so preflight rejected
          even administrators. Actions that the simulator refuses in one request are
          simulated separately.
        - restore.yml - ``--check`` no longer overwrites the staged znodes of a running
          restore or removes the staged files of a running backup to S3.
        - restore.yml - a correct restore or drill no longer fails with a different
          checksum for a table with NULL values.
        - restore.yml - after an interrupted restore without a safety backup, the
          printed command selects the same backup and store.
        - restore.yml - runs ``ndb_restore`` on every staged part before the drop,
          so that a program that cannot start, read the backup or connect leaves the
          data in service.
        - running_costs callback - ``start.yml``, ``scale.yml``, ``experiment.yml``,
          ``upgrade.yml`` and ``renew.yml`` print the cost report when they fail,
          as ``site.yml`` does.
        - site.yml, start.yml, scale.yml - no longer format a file system or start
          NameNodes on the tables of an interrupted restore, or wait for OpenWhisk
          while a restore blocks its invokers.
        - teardown.yml - releases an Elastic IP address or deletes a route table whose
          association ended during the run. Under the operator policy, the resource
          was left with ``UnauthorizedOperation``.
        - teardown.yml - retries when a network interface is detached just after AWS
          rejected a deletion. The run failed and left the subnet and the VPC.
        - verify.yml - fails if ``stop.yml`` was interrupted after it scaled the Auto
          Scaling groups to zero.
        - whisk_deployments - upload a large jar to fewer deployments at a time. Eight
          parallel uploads of a 30 MB jar made the OpenWhisk controller run out of
          memory and exit.
        - zookeeper, eks_openwhisk and driver_vm roles - health checks bypass the
          ``http_proxy`` and ``https_proxy`` of a VM.
      major_changes:
        - A deployment remembers its software bundle, archives and NameNode jar. An
          empty setting keeps them, and ``none`` discards them.
        - Playbooks first check for an unfinished restore, upgrade, rotation, experiment
          or resize. They finish it, proceed, or stop and print the command that finishes
          it.
        - The new ``playbooks/support_bundle.yml`` writes versions, settings, status,
          configuration and logs to one archive, without secrets.
        - The setting ``lambdafs_stop_after``, such as ``8h``, stops a deployment
          that long after the last playbook that used it. The timer runs in AWS Step
          Functions, and ``status.yml`` shows it. It is off by default, and needs
          two more IAM policies, which ``iam_policy.yml`` generates.
        - The state directory has an ``ssh_config``, with which ``ssh``, ``scp`` and
          ``rsync`` reach the VMs by host name. ``site.yml`` and the status page print
          the commands for SSH and ``kubectl``.
        - experiment - ``experiment_build`` names the deployed build, and figures
          show each build as its own series. Earlier results are marked as of an unknown
          build.
      minor_changes:
        - A benchmark stores the NameNodes' logs of its run in ``namenodes/``.
        - A failed wait for ZooKeeper, an NDB node, an SQL node or a HopsFS NameNode
          quotes the errors in that service's journal.
        - Cost estimates include the monthly cost of the stopped deployment.
        - If an NDB data node cannot start with new parameters, the run reports its
          error and restores the previous parameters.
        - "The logs of \u03BBFS's NameNodes stay on the invoker nodes after their\
          \ pods are gone. The next ``site.yml`` adds a DaemonSet for this to the\
          \ Helm release, unless ``eks_openwhisk_kept_logs_mb`` is 0."
        - The state directory records the account, region, project and name of its
          deployment, and playbooks reject a mismatch. An existing directory is adopted
          where its deployment is found. Every run prints its account and region.
        - Verification and ``status.yml`` report mixed builds, and benchmarks and
          experiments reject them.
        - '``eks_openwhisk_namenode_jar`` can be a file on the control node.'
        - accelerator - supports ansible-core 2.20 and 2.21.
        - deployment_sizing - the option ``pending`` names settings that keep their
          recorded value.
        - eks_openwhisk - etcd leases last 10 seconds instead of 1.
        - eks_openwhisk - the image of the NameNodes is pinned to the digest that
          the preflight checks resolve, and nodes pull it only if it is absent. A
          new image under the same tag is a change.
        - experiment - results record the size of the namespace, the Availability
          Zones, the cache hit rate, and the seed and offered load of the Spotify
          workload. Figures state the caveats that apply to them.
        - experiment - the vCPU quota, the maximum group sizes and NDB's free data
          memory are checked before the first change.
        - experiment.yml - rejects a faulty experiment file before the preflight checks.
        - experiment.yml - restores the deployment after an experiment that was interrupted
          on another control node.
        - helm_release - the new option ``initialized`` applies ``first_values`` to
          an existing release, or protects its data.
        - iam_policy.yml - the operator policy allows ``ec2:GetEbsDefaultKmsKeyId``,
          ``kms:DescribeKey``, ``kms:GetKeyPolicy`` and ``kms:ListGrants`` for the
          check of the default EBS encryption key. With an earlier policy, preflight
          prints a warning and continues. To stay within IAM's size limit, the policy
          allows ``ec2:*Instances`` and ``ec2:*Address`` on resources with the project's
          tag.
        - module_utils - the files of ``aws`` are in subpackages, and several files
          and functions have new names. The released paths and names keep working.
        - ndb_config - the option ``resize_to_mib`` checks the configuration against
          an instance type.
        - ndb_start_wait - with the option ``unit``, the wait ends when the data node
          keeps exiting.
        - preflight role - checks the region's default EBS key before instances are
          launched. If it is a customer managed key that the operator or Auto Scaling
          cannot use, the run stops and names the permissions that the key needs.
        - rolling_restart.yml - ``--tags openwhisk`` also restarts the scheduler,
          and works if OpenWhisk is broken.
        - settings - ``lambdafs_single_zone`` keeps clients, HopsFS NameNodes and
          new invoker nodes in the Availability Zone of NDB.
        - settings - added ``lambdafs_write_only_deployments`` and ``lambdafs_access_time_precision_ms``.
        - status.yml - shows unfinished operations with the commands that finish them
          (``unfinished`` in JSON).
        - zookeeper - a local archive with the wrong checksum is now reported with
          the checksum that was found and the expected one.
      release_summary: "This release adds a deadline that stops a forgotten deployment,\
        \ SSH by host name, a support bundle, and comparisons between builds of \u03BB\
        FS. Playbooks can run in any order after an interrupted one. It is tested\
        \ against an emulated AWS and has not run on real AWS. Read the porting guide\
        \ before you run it on an existing deployment."
    fragments:
      - 0.3.0.yml
      - backup-restore.yml
      - builds.yml
      - comparison.yml
      - diagnostics.yml
      - first-run.yml
      - module-utils-layout.yml
      - openwhisk-recovery.yml
      - operators-machine.yml
      - ownership.yml
      - playbook-directory.yml
      - relative-paths-file.yml
      - resize-stop.yml
      - role-interfaces.yml
      - skipped-results.yml
      - stop-after.yml
      - unfinished-operations.yml
      - whisk-controller.yml
    objects:
      role:
        - description: Write a support bundle
          name: support_bundle
          namespace: null
    release_date: '2026-12-29'
  0.4.0:
    changes:
      breaking_changes:
        - Delete an empty ``/benchmark`` that an experiment of an earlier release
          left. While it exists, verification skips the basic test.
        - If the NameNode image has no digest, or is in private ECR, the next ``site.yml``
          upgrades OpenWhisk's release, which restarts the invokers and NameNodes
          once. No data changes. Do not run it during a benchmark.
        - In a checkout, ``make test`` runs only the fast linters and the unit tests,
          and needs no root. ``make shard SHARDS=test`` runs the shards that it ran
          before.
        - Run ``iam_policy.yml`` and update the policies. The operator's policy now
          allows ``ecr:DescribeImages``, and the deadline's permissions boundary ``eks:DeleteNodegroup``.
          With the earlier ones, a run that needs either permission warns and continues.
      bugfixes:
        - A profile with ``mfa_serial`` is rejected with the command that exports
          its credentials.
        - The settings ``become``, ``become_user``, ``strategy`` and ``any_errors_fatal``
          of ``ansible.cfg`` no longer affect the plays.
        - backup - the error quotes the output of a shell that has corrupted a transfer.
        - benchmark - the error quotes the log of a failed follower, and a run without
          NameNode logs is reported.
        - driver_vm - ``hdfs dfs`` no longer prints "Permission denied" for its log
          file.
        - eks_openwhisk - nodes no longer reuse their copy of a NameNode image that
          has no digest.
        - experiment - ``/benchmark`` is removed if the experiment created it, so
          verification runs the basic test again.
        - "experiment - ``cache_hit_rate`` is empty for ``write`` and ``mkdir``, for\
          \ which \u03BBFS always reports 1."
        - "experiment - the reset between runs no longer fails on stale caches of\
          \ \u03BBFS and HopsFS+Cache. It deletes in parallel in NDB, and is part\
          \ of the estimate. The NameNodes restart before and after a series."
        - lab - the logs of real NameNodes reach benchmark results and support bundles.
        - ndb_common - the bundled libraries of a symlinked binary are no longer reported
          as missing.
        - ndb_mgmd - ``ndb_mgmd_transaction_memory`` works before NDB 8.0.30, and
          ``CompressedLCP`` needs an initial restart there.
        - ndb_mgmd - the memory estimate was too low. New clusters get a smaller ``DataMemory``;
          existing ones keep theirs.
        - ndb_schema - the column default that a format needs also reaches ClusterJ
          on NDB 8.0.
        - preflight - a denial by a service control policy is a warning, because the
          simulator cannot evaluate its conditions.
        - site - a reformat restarts the NameNodes, whose caches held the erased file
          system.
        - site - it replaces a failed EKS cluster, node group or add-on.
        - site - it works with a restrictive umask on the VMs, and grows a root volume
          that is full.
        - site - new Availability Zones, subnet ranges or a new VPC for an existing
          deployment are rejected instead of ignored.
        - site, start, scale - a capacity shortage ends the run at once, and the error
          names the zone and the setting.
        - stop - a failed node group is deleted, nodes that a PodDisruptionBudget
          holds are terminated, and a busy node group no longer delays the other tiers.
          Nodes that still run are listed.
        - upgrade - the upgrade from NDB 8.0 to 8.4 is no longer rejected because
          of the default of a new parameter.
      minor_changes:
        - backup - it warns if the data nodes lack ``ndb_restore``.
        - deadline - it deletes a node group whose creation has failed.
        - eks_addon, eks_cluster, eks_nodegroup - ``replace_failed`` replaces a resource
          whose creation or deletion has failed.
        - eks_openwhisk - images in private ECR are pinned to their digests.
        - experiment - the run and the figure report a changed library that the NameNodes
          lack because their image is the same.
        - lab - ``LAMBDAFS_LAB_NDB`` selects an NDB archive of any version instead
          of the lab's own build.
        - playbooks, roles - each directory has a README with a map. Task files that
          no README or argument spec named were merged or moved, and a role reports
          more of its problems in one error.
        - status, verify - they report full and almost full file systems, and a shell
          that prints at login.
        - tests - ``make test-all SINCE=COMMIT`` runs the shards that a change affects.
          ``SHARDS=weekly`` selects the longest ones, which it no longer includes.
        - tests - shards are merged, and their earlier names select the merged ones.
      release_summary: This release replaces failed EKS resources, reports capacity
        shortages at once, fixes the upgrade from NDB 8.0 to 8.4, and makes experiments
        independent of the NameNodes' caches. It is tested against an emulated AWS
        and has not run on real AWS. Read the porting guide before you run it on an
        existing deployment.
    fragments:
      - 0.4.0.yml
      - failed-resources.yml
      - ndb-versions.yml
      - real-experiments.yml
      - structure.yml
      - test-tiers.yml
    release_date: '2026-12-31'
  0.5.0:
    changes:
      breaking_changes:
        - "eks_openwhisk - the defaults are now ``eks_openwhisk_invoker_image=openwhisk/invoker:ef725a6``\
          \ and ``eks_openwhisk_scheduler=false``, because the invoker of \u03BBFS's\
          \ fork exits at startup with the scheduler. Preflight rejects that pair.\
          \ The next ``site.yml`` upgrades an existing release, whether it works or\
          \ not. It keeps the actions, removes the scheduler and etcd, and restarts\
          \ OpenWhisk and the NameNodes. Set ``eks_openwhisk_scheduler=true`` to keep\
          \ the scheduler."
      bugfixes:
        - A blank setting, such as ``lambdafs_vpc_id:``, is empty if it is an optional
          string, and is otherwise rejected by name.
        - A deregistered AMI, or a deployed bundle that was deleted, fails only a
          run that needs it for a new instance.
        - A first run no longer prints a warning about ``remote_tmp``, and the callback
          ``changes`` omits that of ``iam_role``.
        - After the checkout has moved, ``make venv`` recreates the environment, and
          the kubeconfig finds the AWS CLI on ``PATH``.
        - For a new SSH key, preflight prints the command that authorizes it on the
          existing VMs.
        - For a node group that a capacity shortage has degraded, the message has
          every step to another instance type.
        - In a checkout, ``make test`` passes without Podman.
        - Paths on the control node can start with ``~`` or ``$HOME`` in every setting,
          and relative ones start at the working directory. Backups, archives, charts
          and monitoring files that exist only relative to the playbook are still
          found there.
        - Playbooks no longer replace files that they did not write, such as ``~/.kube/config``
          as ``lambdafs_kubeconfig``, or change the mode of your directories. This
          also applies to ``lambdafs_state_dir``, ``status_file``, ``status_html``,
          ``deployment_metrics_dir``, ``experiment_dir`` and ``software_export_dir``.
          ``renew.yml`` replaces ``driver_vm_ssh_key`` only at its default path.
        - Provisioning waits until EC2 lists a new instance, instead of failing with
          "Found no running".
        - Suggested ``kubectl`` commands name the deployment's kubeconfig.
        - The command for a profile with MFA no longer needs AWS CLI 2, and keeps
          the profile selected if it fails.
        - The documented cron line for backups selects an AWS profile and keeps a
          log.
        - The suggested command for missing Python packages also works in an environment
          that uv created.
        - benchmark, experiment - NameNodes are killed and counted only during the
          configured duration of the workload.
        - benchmark, experiment - a run is valid only if every VM and worker finished,
          the Spotify workload took the configured time, and the latencies exist.
          A workload that timed out was reported with half its throughput and a latency
          of 0. Stored runs of that kind are named, excluded from the figures, and
          measured again.
        - eks_openwhisk - a failed release, recovery, restart or test action reports
          the crashed pods first, with their exit code, failed probe and the errors
          in their log. This includes the two DaemonSets, whose pods the next run
          restarts.
        - eks_openwhisk - a rolling restart no longer takes the last heartbeat of
          a deleted invoker for that of its successor.
        - eks_openwhisk - liveness probes no longer kill Kafka, ZooKeeper, the controller
          or the scheduler on a busy node.
        - eks_openwhisk - preflight warns if an invoker gets more NameNode deployments
          than its pool holds.
        - eks_openwhisk - the credentials ``docker.registry`` in ``eks_openwhisk_values``
          also reach the two DaemonSets, the pods of actions and the image check.
          Without a ``name`` they are Docker Hub's, and the error for its pull limit
          names them.
        - eks_openwhisk - with ten or more invokers, all of them run NameNodes.
        - eks_openwhisk - without the scheduler, the controllers are restarted when
          the invokers' number or pool size changes.
        - experiment - a library that is shaded into a new NameNode jar is no longer
          reported as missing from the NameNodes.
        - experiment - a reset no longer empties a directory that was moved out of
          the experiment's tree meanwhile, and leaves no orphaned rows or wrong lease
          counts. A ``subtree_root`` that NDB cannot store is rejected.
        - experiment - axis labels no longer overlap, and ``workload_warmup_wait_ms``
          is reported as having no effect.
        - experiment - the VMs of an interrupted experiment are removed even if its
          files cannot be deleted.
        - file_system - after a reformat that was interrupted or skipped the tag ``openwhisk``,
          the next ``site.yml`` restarts the NameNodes, which kept the erased namespace
          in their caches.
        - helm_release - an upgrade or rollback no longer times out on an old StatefulSet
          pod that is not ready, and a Pod whose specification changes is recreated.
        - teardown - OpenWhisk is no longer removed through the kubeconfig of another
          cluster.
        - whisk_probe - prefers Node.js, whose image the nodes already have, in whatever
          order OpenWhisk lists its runtimes.
      minor_changes:
        - Cost estimates include the surcharge of EKS for a Kubernetes version in
          extended support.
        - If software is missing, preflight reports whether upstream's AMIs are still
          visible, and suggests only what can work.
        - In a checkout, ``make bench`` compares with another commit only if ``BASE``
          names one.
        - The README's quick start deploys the ``trial`` size, and ``docs/reference.md``
          lists every setting.
        - The control node no longer needs the Python package ``rich``.
        - VMs are created by ``amazon.aws.ec2_instance`` again. A capacity shortage
          ends the run after a few minutes of retries for one VM.
        - experiment - results record whether OpenWhisk's scheduler ran, and each
          mode is a series of its own. The ``autoscaling-*`` experiments turn the
          scheduler on while they run.
        - experiment - the timeline also marks when a killed NameNode left ZooKeeper
          (``departed_namenodes``).
        - helm_release - a lasting crash loop, a refused image or a failed Job ends
          the wait early. The new option ``log_dir`` saves the logs and events, without
          secrets, before a rollback or uninstall. ``eks_openwhisk`` saves them in
          ``support/`` of the state directory.
        - lab - ``LAMBDAFS_LAB_NODES=real`` runs the real OpenWhisk chart on real
          kubelets, with the published images or the OCI archives in ``LAMBDAFS_LAB_IMAGES``.
        - vm_files - the new option ``force`` of a file, if false, leaves an existing
          path unchanged.
      release_summary: This release replaces OpenWhisk defaults with which the invoker
        could not start, reports why OpenWhisk's pods fail, rejects incomplete benchmark
        runs, and adds a reference of all settings. It is tested against an emulated
        AWS and has not run on real AWS. The next ``site.yml`` restarts OpenWhisk
        and the NameNodes of an existing deployment, so read the porting guide first.
    fragments:
      - advice.yml
      - first-run.yml
      - openwhisk-defaults.yml
      - openwhisk-failures.yml
      - real-nodes.yml
      - settings-as-typed.yml
      - summary.yml
      - valid-results.yml
    release_date: '2027-01-01'
  0.6.0:
    changes:
      breaking_changes:
        - '``awx.yml`` copies the settings that ``site.yml`` would use into AWX, and
          an inventory sync no longer reads ``group_vars/all``. Run it again after
          changing a setting. It requires ``awx_execution_environment``, unless the
          organization has a default.'
      bugfixes:
        - A benchmark that loses a client still stops the other VMs and fetches their
          output. A failed one reports what is billed.
        - A changed value in ``lambdafs_tags`` now reaches all resources, including
          VMs, volumes, EKS nodes, the Elastic IP and the key pair. A tag that is
          removed from the setting is removed from them, which needs the regenerated
          operator's policy.
        - A directory ``group_vars/all`` next to an inventory hid ``all.yml``, so
          playbooks addressed another deployment. Playbooks and the inventory now
          reject a hidden settings file, and no advice leads to one.
        - A failed AWS request gets the advice for its cause, such as an expired login,
          a wrong clock, a service control policy, throttling or the network. Several
          errors used to blame the credentials or their permissions for all of these.
        - A failed ``export_software.yml`` removes its archives from every driver.
        - A file that you may not read, or a full disk, is no longer reported with
          the advice to delete or replace the file. Such a backup is listed as ``UNREADABLE``,
          and credentials that expire during a run no longer make a backup in S3 count
          as damaged.
        - A first run no longer skips the VMs and fails with "no reason" when EC2
          briefly does not list the new security group, and a new client that EC2
          lists late is no longer left unconfigured.
        - A settings file that is passed with ``-e @``, as advised, is no longer rejected
          as misplaced.
        - A wait for NDB, ZooKeeper or a HopsFS NameNode, or the test of the database,
          no longer counts as successful if its module crashes.
        - An experiment that loses its driver or a client removes the VMs that it
          added.
        - An unanswered survey question in AWX no longer overrides a setting with
          its default, which could create or terminate VMs. Run ``awx.yml`` again
          to correct existing job templates.
        - Benchmarks, experiments and the waits for NDB, ZooKeeper, OpenWhisk and
          the file systems reconnect after a lost SSH connection, for up to ``lambdafs_ssh_timeout``
          seconds.
        - If the deployment did not exist, ``stop.yml`` succeeded with a cost of $0.00,
          and ``start.yml`` created a new one. Playbooks that need a deployment now
          fail and list the others in the region. ``status.yml`` and ``teardown.yml``
          list them in a warning.
        - In AWX, the results of benchmarks and experiments are kept on the driver
          instead of being deleted with the job.
        - Jobs in AWX get settings that are not pushed, and ``lambdafs_project`` reaches
          the inventory sync.
        - Package installations always update APT's lists, which cloud-init made look
          current on a new VM.
        - Profiles from ``aws login`` work. They need botocore's ``crt`` extra, so
          install ``requirements.in`` again; a run without it prints that command.
        - The data volumes of ZooKeeper, management servers, SQL nodes and drivers
          were billed but not used. They are now formatted and mounted. A running
          server keeps its data on the root volume, with a warning that says how to
          move it.
        - The default kubeconfig is still accepted after ``aws eks update-kubeconfig``
          for the same cluster, or with a renamed context.
        - When one SQL node fails a check, the healthy ones no longer report an error.
        - '``awx.yml`` rejects empty and temporary AWS keys, updates changed secrets,
          deletes schedules whose setting was removed, reports no change after a sync,
          supports ``--check`` on an empty AWX, and works in a second organization.'
        - aws_eks - CoreDNS and the EBS CSI driver are created after the nodes. If
          EKS reports that an add-on lacks pods, as it does for up to 15 minutes after
          ``start.yml``, the run waits for the pods instead of the status.
        - aws_eks - a failed volume check no longer quotes the events of earlier,
          successful checks.
        - aws_eks - a new cluster, node group, add-on or security group that AWS lists
          late is awaited, and a missing network is reported.
        - eks_openwhisk - a load balancer with an IP address, and ``NodePort`` without
          ``eks_openwhisk_api_host``, no longer fail after ten minutes. The self-signed
          certificate covers that address.
        - eks_openwhisk - one failed image pull no longer ends Helm's wait and uninstalls
          the release. Only repeated refusals by the registry do.
        - eks_openwhisk - successful blocking invocations are no longer stored in
          CouchDB, which they could fill.
        - "eks_openwhisk - under load, \u03BBFS's NameNodes no longer evict each other\
          \ without end. ``eks_openwhisk_namenode_concurrency`` now defaults to ``0``,\
          \ which selects it by the room in the pool, and ``eks_openwhisk_invoker_replicas``\
          \ to ``1``."
        - experiment - ``mixed-*`` and ``faults-*`` run the paper's mix, with 4.77%
          instead of 2% writes, and at the size ``paper`` its 1,024 client threads.
          A new run moves their stored results to ``NAME-earlier``. The default mix
          of other files is unchanged.
        - experiment - a repeated key in an experiment's file, or in an edited ``experiment.json``,
          is rejected with its lines. The last value used to replace the others silently.
        - ndb_common - a version that the repository lacks is reported before VMs
          are added, and a mirror with several versions works.
        - ndb_common - data nodes from MySQL's packages get ``ndb_restore`` when they
          are installed, and existing ones at the next run. A restore no longer fails,
          or replaces a running server, after the repository has dropped the cluster's
          version.
        - ndb_datanode - a data node that exits before it starts to log, such as on
          an unknown option, is reported with its error instead of only its exit status.
        - ndb_datanode - a data volume that is no longer attached is reported before
          the first change.
        - ndb_mgmd - a management server that waited for an idle session was sometimes
          killed when it was stopped. ``ndb_mgmd_stop_timeout`` now defaults to 70
          seconds, so the next ``site.yml`` restarts the management servers.
        - ndb_mgmd - when its VM shuts down, a management server waits for the data
          nodes that stop with it. Since 0.3.0 the script that waits had crashed,
          so stopping all VMs at once could lose the last commits. Run ``site.yml``
          before the next stop. Shutting down that VM alone now takes 30 seconds longer.
        - ndb_sql - an SQL node from MySQL's packages could not be initialized on
          Ubuntu, whose AppArmor profile denies ``chown``. The profile now also allows
          TLS files and directories that are symbolic links.
        - teardown - GuardDuty's VPC endpoint and security group are deleted from
          the deployment's VPC, or the commands for an administrator are printed.
          A blocked network no longer keeps the deadline's state machine.
      major_changes:
        - 'With ``lambdafs_cloud: none``, ``site.yml`` and the playbooks that operate
          a deployment run on your own Debian or Ubuntu hosts and any Kubernetes cluster,
          without AWS. See ``docs/own_machines.md``.'
      minor_changes:
        - A deployment records the release that configured it. From this release on,
          an older one changes nothing without ``-e confirm_downgrade=<cluster name>``.
          ``status.yml``, ``support_bundle.yml``, ``stop.yml`` and ``teardown.yml``
          always work.
        - Settings and Vault files are read from the checkout's ``group_vars/all/``,
          which Git ignores. The quick start writes ``group_vars/all/settings.yml``,
          so ``git pull`` no longer refuses. ``group_vars/all.yml`` still works.
        - The new setting ``lambdafs_operator_keys`` lists the public SSH keys of
          all operators. Every VM accepts them, including new clients, and removing
          one revokes it. With it, a colleague's run no longer rewrites the launch
          templates.
        - aws_deployment_info - add the kinds ``guardduty_endpoints`` and ``guardduty_security_groups``.
        - aws_deployment_info - the option ``expected_ids`` waits until AWS lists
          resources that are known to exist.
        - "benchmark, experiment - a run records \u03BBFS's cold starts and evictions,\
          \ and the CPU use of clients, NameNodes, NDB and ZooKeeper. One whose NameNodes\
          \ thrashed is invalid, and the table of ratios names a saturated tier."
        - eks_openwhisk - preflight warns if the invoker nodes hold more NameNodes
          than NDB has API slots.
        - "examples - ``paper_scale.yml`` has the settings for the scale of the \u03BB\
          FS paper's evaluation."
        - "experiment - prints each system's or build's ratio to its baseline, with\
          \ a 95% confidence interval and the ratio in the \u03BBFS paper, and writes\
          \ ``ratios.txt`` and ``ratios.csv``. The intervals need scipy, from ``requirements-figures.txt``."
        - experiment - with the key ``paper_figure``, which included experiments set,
          captions list the differences from that figure.
        - lab - ``python -m lab ndb-packages`` offers NDB in Oracle's packaging from
          the lab's APT repository.
        - openwhisk_capacity_info - the options ``cluster_nodes`` and ``node_label``
          take the capacity from Kubernetes nodes.
        - preflight - prints the vCPUs that a growing deployment needs, and with ``--check``
          the cost even if the quota is too low.
        - software_archives - the option ``directory`` names an existing temporary
          directory for the archives.
        - upgrade.yml - upgrades MySQL's packages to ``ndb_common_package_version``,
          after a backup and with a rolling restart.
      release_summary: "This release deploys to your own machines as well as to AWS,\
        \ keeps \u03BBFS's NameNodes from evicting each other under load, reports\
        \ experiments as ratios beside those of the \u03BBFS paper, and fixes faults\
        \ of a first run on Ubuntu, EKS and AWX. It is tested against an emulated\
        \ AWS and has not run on real AWS. The next ``site.yml`` restarts OpenWhisk\
        \ and the NameNodes of an existing deployment, so read the porting guide first."
    fragments:
      - advice-by-cause.yml
      - awx.yml
      - deployment-release.yml
      - eks-first-run.yml
      - load.yml
      - lost-connections.yml
      - mysql-packages.yml
      - ndb-shutdown.yml
      - operator-keys.yml
      - own-machines.yml
      - paper-scale.yml
      - paper.yml
      - repeated-keys.yml
      - settings-files.yml
      - summary.yml
      - user-tags.yml
    release_date: '2027-01-02'
  0.7.0:
    changes:
      bugfixes:
        - A failed AWX job names the job template or workflow to launch, instead of
          commands with the job's temporary files.
        - A module that meets an unexpected exception returns its cause in ``msg``,
          so that best-effort reports name what they could not read.
        - A restore deletes only the action pods of its own OpenWhisk release, not
          all in the namespace.
        - 'A run without ``lambdafs_tags`` no longer removes the tags that an earlier
          run has set, and gives them to new resources. To remove all of them, set
          ``lambdafs_tags: {}``.'
        - AWX's workflow ``start`` fails if the deployment does not exist, instead
          of creating it. Run ``awx.yml`` again.
        - An AWX job that launches VMs no longer fails with "The inventory still lacks"
          after waiting for its stored inventory.
        - Backups and verifications that AWX schedules no longer move the deadline,
          which kept a deployment running.
        - In a checkout with an inventory of your own machines, a command that named
          no inventory created a deployment on AWS. It is now rejected; pass ``-i``.
        - Own machines - ``hosts.yml`` in the checkout's root no longer shares ``group_vars/all/``
          with AWS unnoticed.
        - Own machines - a host or tier that was removed from the inventory can be
          listed again. Its data was reported as foreign.
        - Own machines - a job of AWX is rejected if its state directory would end
          with its container.
        - Own machines - an inventory of other machines no longer takes over the state
          of a deployment with the same name, unless ``confirm_new_hosts`` says that
          the old machines are gone. Retention no longer deletes the other deployment's
          backups.
        - Own machines - another address for NDB or ZooKeeper is rejected before any
          change. It left the cluster down.
        - Own machines - the default size of a new NDB cluster fits the free disk
          space, and an existing one keeps its size.
        - The IAM roles of EKS are created with ``lambdafs_region``, so that the environment
          needs no region.
        - The operator's policy now has valid ARNs for the Auto Scaling groups. By
          AWS's rule for wildcards, the earlier ones match no group, which denies
          creating and stopping them. ``stop.yml`` may also stop a group of another
          name that has the deployment's tags. Update the policy with the one that
          ``playbooks/iam_policy.yml`` generates.
        - '``awx.yml`` syncs the project again if its last sync failed or a job template
          is missing, instead of failing with "Playbook not found".'
        - '``ndb_sql_port``, ``ndb_common_mgmd_port`` and ``zookeeper_client_port``
          now also apply to drivers, clients and NameNodes, which used the default
          ports unless six more settings were changed.'
        - "benchmark - **CPU use changes**. Every VM is sampled ten times a second,\
          \ and only samples in the trials count. A tier whose samples allow no verdict\
          \ has no value. Stored results lose the values of trials shorter than 10\
          \ s, of \u03BBFS's NameNodes, and of unsaturated tiers with more than three\
          \ VMs."
        - benchmark - on your own machines, a benchmark with followers no longer needs
          the user ``ubuntu``, and creates no ``~/.ssh/id_rsa``. HopsFS's leader no
          longer tries to log in to its followers on port 22.
        - "benchmark - thrashing is judged by the rate of replaced NameNodes, and\
          \ includes those that exit in the last seconds. A measurement of \u03BB\
          FS therefore ends 13 s after its load. Stored runs keep their validity,\
          \ and captions state their evictions."
        - driver_vm - Hadoop gets Java 8 even if the host's default Java is newer.
          A host that has no Java 8 and cannot install one is rejected before the
          installation.
        - driver_vm - on your own machines, the deployment no longer overrides your
          SSH configuration. Its key, known hosts and configuration move from ``~/.ssh``
          to ``/etc/lambdafs/ssh``, and use each host's SSH port and user.
        - driver_vm - on your own machines, the home may be shared by all hosts and
          may deny root, as NFS with ``root_squash`` does.
        - driver_vm, zookeeper - installing a package no longer changes the host's
          default Java.
        - eks_openwhisk - on your own cluster, ``site.yml`` repairs an empty CouchDB
          also where NetworkPolicies are enforced, as on k3s, and works with a DNS
          Service of any name, as on RKE2.
        - eks_openwhisk - on your own cluster, preflight reports a node port that
          is taken, and Pod Security that forbids the pods.
        - eks_openwhisk - on your own machines, a deployment records its Kubernetes
          cluster, and playbooks reject another one unless ``eks_openwhisk_confirm_new_cluster``
          names it. After ``kubectl config use-context``, ``site.yml`` installed OpenWhisk
          and the NDB password in the other cluster.
        - eks_openwhisk - the derived concurrency of a NameNode is at most 50. It
          was up to 100 at the size ``trial`` and on small clusters, although the
          default image accepts 55 requests and lets further ones hang. The next run
          replaces such NameNodes. A higher ``eks_openwhisk_namenode_concurrency``
          is still used, with a warning.
        - "experiment - **mean latency and its ratios change**, also for stored results.\
          \ \u03BBFS's client drops samples of 0 ms, and HopsFS's repeats those of\
          \ earlier trials and of the warm-up. The mean is now client threads divided\
          \ by throughput; for the Spotify workload, it comes from the files that\
          \ have every sample, and the timeline's cost per use changes with it. **Percentiles\
          \ are empty** for ``write`` and where the samples do not match the operations.\
          \ New runs of \u03BBFS get the dropped samples back."
        - experiment - **the column of the paper's ratios changes**. It has the ratio
          of figure 11 at the same number of client threads, and is empty where the
          paper has no such point. It had the same value in every row.
        - experiment - **throughput and all costs per operation change**, also for
          stored results. Throughput is now the operations of all trials divided by
          their seconds. It was the mean of the trials' rates, which hid stalls.
        - experiment - runs with a different NameNode concurrency, OpenWhisk pool,
          HopsFS heap or other tuning are separate series, also among stored results,
          and a change repeats the runs of its system. They were averaged.
        - experiment - with ``paper_figure``, the Spotify workload has the paper's
          bursts in every repetition. Those of ``mixed`` and ``faults`` reached 18
          times the base rate instead of 7. The next run moves their stored results
          to ``NAME-earlier``. ``operations-paper`` has the paper's 1,024 client threads
          instead of 1,152, so it is measured again.
        - file_system - on your own machines, the basic test no longer needs a link
          below ``/home/ubuntu``.
        - "lambdafs_probe - NameNodes connect to the address that \u03BBFS's client\
          \ announces, so verification fails where the client would fall back to HTTP."
        - ndb_common - the ``mysqld`` of a MariaDB or another MySQL no longer counts
          as NDB's. Preflight reports conflicting packages, APT removes none, and
          the host's own ``mysql.service`` is not masked. If an earlier run masked
          it, run ``systemctl unmask mysql.service``.
        - ndb_datanode - no message advises ``wipefs``, which could erase a disk that
          is in use.
        - ndb_mgmd, ndb_datanode, ndb_sql, zookeeper - preflight rejects a directory
          that is shared or has other content, and a parent that the service cannot
          enter.
        - ndb_sql - the roles no longer read root's ``.my.cnf``, and another server
          without networking does not conflict with another port.
        - ndb_sql, ndb_datanode, zookeeper - ``ndb_sql_conf_dir`` and the parents
          of ``ndb_sql_data_dir``, ``ndb_datanode_known_file`` and ``zookeeper_super_password_file``
          keep their owner and mode.
        - openwhisk_capacity_info - nodes that are tainted, cordoned, not ready or
          not x86-64 Linux no longer count, and are named. A node that is down does
          not shrink the pool of an installed release.
        - support_bundle - root no longer reads ``.wskprops`` in the homes of a host.
        - zookeeper - the unit of the package ``zookeeperd`` is overridden only with
          ``zookeeper_stop_foreign_server``.
      major_changes:
        - '``teardown.yml`` works on your own machines, also for a deployment of 0.6.0.
          It removes what the deployment provably created on the hosts and in Kubernetes,
          and names what stays, such as packages, backups and a host that is down.'
      minor_changes:
        - Any setting from Ansible Vault now reaches AWX's jobs, through a credential.
        - Own machines - ``lambdafs_subnet`` selects the cluster's network for all
          hosts. A first run needs it if SSH arrives on public addresses and the hosts
          also share a private network.
        - Own machines - ``site.yml`` tests the connections between the hosts before
          it installs a tier, and names blocked ports.
        - Own machines - the inventory goes into ``inventory/own/``, where it shares
          no settings with AWS and needs no ``export``.
        - The roles of ZooKeeper, NDB and the drivers check their settings and inspect
          a host in one task. An invalid setting of such a role is reported for each
          host that has it.
        - With ``deadline_extend=false``, a run does not move the deadline of ``lambdafs_stop_after``.
          Use it in cron jobs.
        - benchmark - a run checks that it can store its results before it starts.
        - "driver_vm - ``driver_vm_announce_private_ip`` adds a routing rule with\
          \ which \u03BBFS's client announces ``private_ip_address`` to the NameNodes\
          \ on a host with several networks. Without it, a run warns if it announces\
          \ another address."
        - eks_openwhisk - the entry point ``uninstall`` removes a deployment from
          a Kubernetes cluster of your own, including the NameNodes' logs on the nodes.
        - "experiment - a run records its peak of NameNodes, and the table of ratios\
          \ says if \u03BBFS never scaled out. The table also counts the discarded\
          \ runs, and says what its confidence interval covers. Captions state the\
          \ vCPUs of each system's NameNodes, and the tiers that shared a host. The\
          \ CSV files have new columns for these at their end."
        - experiment - each panel is also written as a PDF of one column's width in
          ``panels/``, and each caption as text. The latency panels show the mean,
          and a panel without data is no longer drawn.
        - "experiment - with ``scale_out``, \u03BBFS gets upstream's concurrency of\
          \ 4 and a pool that evicts nothing. Without it, warm reads add no NameNode.\
          \ The included ``-paper`` experiments have it, except ``autoscaling`` and\
          \ ``faults``, so they measure \u03BBFS again, as a new series."
        - hadoop_vm_info - add the option ``client_address``, and return ``announced_address``,
          ``routed_address`` and ``java_offered``.
        - hopsfs_basic_test - add the option ``private_config``.
        - ndb_datanode - a blank partition or logical volume can be ``ndb_datanode_data_device``.
        - ndb_mgmd - preflight rejects a size whose checkpoints and redo log do not
          fit a data node's device or the free space of its file system, and names
          one that fits. A node that has data and does not grow is never rejected.
        - transient_unit - add the option ``properties``.
      release_summary: This release fits machines that you share with others, and
        lets ``teardown.yml`` remove a deployment from them. It corrects the throughput,
        latency and CPU use that experiments report, also for stored results, and
        keeps secrets out of AWX's inventory and the hosts' journals. It is tested
        against an emulated AWS and on containers, and has not run on real AWS. Read
        the porting guide before the next ``site.yml``.
      security_fixes:
        - With ansible-core up to 2.21, the drivers' private SSH key and OpenWhisk's
          system key were written to the drivers' systemd journal, which root and
          the groups ``adm`` and ``systemd-journal`` can read. They no longer are.
          If others have such access, clear that journal, and rotate the SSH key with
          ``renew.yml -e renew_now=ssh_key``.
        - '``awx.yml`` no longer stores secrets in AWX''s inventory: passwords in
          ``awx_settings``, the Docker Hub token in ``eks_openwhisk_values`` and other
          secret parts of settings go into credentials. Run it again, with the token
          of a system administrator if it asks for one. It names the secrets that
          it removes; replace those, because AWX''s activity stream keeps them. A
          password in ``awx_project_url`` is rejected; use ``awx_project_credential``.'
        - "eks_openwhisk - on your own cluster, OpenWhisk's API is no longer published\
          \ as plain HTTP on a random node port or on port 80 of a load balancer.\
          \ Preflight names public node addresses, on which \u03BBFS is open without\
          \ a key. If you use OpenWhisk's event providers or API gateway, restart\
          \ their pods after the upgrade."
    fragments:
      - auto-scaling-arns.yml
      - awx-jobs.yml
      - drivers-on-testbeds.yml
      - experiment-numbers.yml
      - journal-secrets.yml
      - kept-tags.yml
      - module-errors.yml
      - namenode-concurrency.yml
      - ndb-on-shared-hosts.yml
      - own-kubernetes.yml
      - own-machines.yml
      - own-teardown.yml
      - plans.yml
      - summary.yml
    release_date: '2027-01-03'
  0.8.0:
    changes:
      bugfixes:
        - A data node that is sized for more memory than its host or instance type
          has is rejected before the installation.
        - A directory setting may name a link to a directory. Preflight rejects a
          link without a target.
        - A failed or interrupted installation of Java no longer leaves the host's
          ``java`` alternative in manual mode. If 0.7.0 has, run ``update-alternatives
          --auto java`` there, unless that would select another Java.
        - A host of your own with a missing or outdated Python is reported with the
          version that it needs. A new host needs 3.10.
        - A mistake in a setting that only the servers' files need, such as ``zookeeper_heap_mb``
          or ``ndb_datanode_filesystem``, no longer blocks ``status.yml``, ``backup.yml``,
          ``restore.yml`` and ``stop.yml``.
        - After a teardown and a new ``site.yml``, ``restore.yml`` no longer selects
          a backup of the new, empty file system over an earlier one with data, and
          retention keeps the earlier one. Select it with ``backup_name``.
        - An NDB archive may be a ``.tar.xz``, and the URL of any archive may have
          a query. Hosts get the decompressor that they need.
        - An expired key of MySQL's repository no longer fails a run that installs
          nothing. Preflight reports it before it creates VMs that need it.
        - Backups and restores no longer delete your own files in ``BACKUP/restore``
          on the data nodes.
        - Backups, drills and restores no longer drop or skip a database of yours
          that is named like another with the prefix ``drill_``. If a drill of 0.7.0
          or older was interrupted, and no backup has run since, drop its databases
          yourself.
        - Benchmarks and the teardown no longer delete your files in ``/var/tmp/lambdafs-benchmark``.
          A benchmark asks you to move them first.
        - Downloads and repository checks on a host use the proxy in its APT configuration
          or ``/etc/environment``. APT gets the latter also where sudo does not pass
          it on.
        - NDB can be upgraded from 9.7 to 26.7 and later.
        - On your own machines, playbooks test sudo first. They name a forgotten ``-K``,
          a wrong password, and the remedy for sudo-rs (Ubuntu 26.04) with Ansible
          12 to 14, and ``status.yml`` no longer lists healthy servers as unreachable
          for these.
        - Preflight rejects EKS nodes and AMI types other than x86-64 Linux, and archives
          that are built for another processor than their host's.
        - Preflight rejects a first installation of OpenWhisk if no Kubernetes node
          reports an address in ``lambdafs_subnet``, as with k3s without ``--node-ip``.
          An installed OpenWhisk gets a warning.
        - Preflight reports what keeps APT from installing, in APT's own words. A
          failing source that no package needs is only a warning.
        - Retention no longer deletes a backup to whose directory you have added files,
          and a backup that you have replaced with a symbolic link no longer makes
          later backups fail.
        - Starting several instances right after a change of instance type no longer
          fails with an empty "Unable to start instances".
        - The check of a data node's disk names the setting of its volume, counts
          a larger volume in check mode, and rejects a root volume that is too small
          before the VMs are launched.
        - The documented commands that export a software bundle from the AMIs also
          work in a checkout with ``inventory/own/hosts.yml``.
        - The log keeper and the removal of OpenWhisk no longer delete your own ``*.log``
          files next to the NameNodes' logs on the nodes.
        - The port test no longer stalls and then passes on a host with ``ansible_connection=local``,
          because the accelerator does not wait for a module's background process.
          A test whose listener has expired now fails.
        - With ``lambdafs_tags`` unset, an experiment keeps the deployment's tags
          when it scales the Auto Scaling groups.
        - "benchmark - a run is now invalid if a NameNode's pod stayed pending, or\
          \ if a request of \u03BBFS got an error status."
        - driver_vm - with ``ansible_become_user`` in the inventory, ``authorized_keys``
          became root's, and SSH failed. A replaced file now keeps its owner. If you
          are locked out, run ``chown -R USER ~USER/.ssh`` from the console or as
          another user.
        - eks_openwhisk - a first installation on your own cluster is rejected if
          it would replace one of your Secrets.
        - experiment - the ``-paper`` experiments no longer ask for more NameNodes
          than their nodes hold.
        - experiment - the first run after a restart of the invokers waits until they
          are healthy. It could fail with HTTP 503.
        - experiment_report - it fails instead of replacing a ``results.csv``, ``manifest.json``
          or figure that is not part of an earlier report.
        - gp3 volumes may have 80,000 IOPS and 2,000 MiB/s. Values above AWS's known
          limits for volumes and node groups are now a warning.
        - ndb_sql - a first run no longer deletes a hidden namesake of ``ndb_sql_data_dir``,
          such as ``/scratch/.sql`` beside ``/scratch/sql``.
        - teardown - it keeps the state directory and OpenWhisk of a live deployment
          when it is run against replaced machines, or against others with the same
          addresses and host keys.
        - teardown - it keeps the state directory while a recorded host or OpenWhisk
          remains. ``confirm_lost_hosts`` declares hosts gone; do not delete ``hosts.json``.
        - teardown - on your own machines, it deleted backups in ``/var/lib/lambdafs``
          and reported that they stay. It now deletes only what the deployment has
          recorded on the host. Do not tear down with 0.7.0 or older, and if you have,
          check that your backups exist.
        - teardown - with ``driver_vm_ssh_key`` set to your login key, it deleted
          ``authorized_keys``. Only lines that the deployment has added are removed
          or rewritten. If you are locked out, add your key again from the console
          or as another user.
        - teardown - your files in the deployment's directories, such as results or
          a dump, and archives that you unpacked, stay and are named. If an earlier
          teardown deleted some, restore them from your own copy.
      major_changes:
        - "eks_openwhisk - \u03BBFS now scales out by default, and stays within the\
          \ invoker nodes under any load, because a queue in front of OpenWhisk limits\
          \ the NameNodes of each deployment. The next ``site.yml`` restarts OpenWhisk's\
          \ controllers, nginx and the NameNodes."
      minor_changes:
        - A driver downloads ``kubectl`` for the version that the cluster runs.
        - The default of ``lambdafs_eks_version`` is ``auto``. A new cluster gets
          the newest version of EKS, and an existing one keeps its own.
        - The manual has an index, ``docs/README.md``, and a page that leads to a
          software bundle step by step.
        - The settings reference marks each setting that is only for AWS, and ``ansible-doc
          -l`` each internal module.
        - '``make venv`` prefers the distribution''s Python, unless ``PYTHON`` is
          set.'
        - '``stop.yml`` and ``status.yml`` name the surcharge for extended support
          of EKS from 90 days before it is due.'
        - accelerator - runs take less CPU time on the control node, because a template
          prepares only the variables that it reads.
        - eks_openwhisk - added ``eks_openwhisk_namenode_limit`` and ``eks_openwhisk_namenode_write_limit``.
          ``status.yml`` shows each deployment's NameNodes against its limit.
        - experiment - the ``autoscaling`` experiments vary ``eks_openwhisk_namenode_limit``,
          as the paper's figure 14 does.
      release_summary: "This release fixes losses of data and access in 0.7.0. On\
        \ your own machines, ``teardown.yml`` could delete backups, your other files\
        \ and ``authorized_keys``, so upgrade before you run it. With ``ansible_become_user``\
        \ in the inventory, ``site.yml`` could lock you out. With ``-v``, playbooks\
        \ printed secrets, so rotate those in output that you have kept or shared.\
        \ The entries for teardown and driver_vm under Bugfixes say how to recover.\
        \ \u03BBFS now scales out by default. The release is tested against an emulated\
        \ AWS and on containers, and has not run on real AWS."
      security_fixes:
        - A failed download on a host names its setting instead of its URL, which
          may hold credentials or come from Ansible Vault.
        - With ``-v``, 0.7.0 printed values from Ansible Vault and secret parts of
          settings, such as ``zookeeper_archive``, ``zookeeper_extra_settings`` and
          ``driver_vm_environment``, in the plans of ZooKeeper, NDB and the drivers.
          If you have kept or shared such output, including that of AWX jobs, rotate
          those secrets.
    fragments:
      - 00-teardown.yml
      - dates-and-limits.yml
      - deletions-by-name.yml
      - own-hosts-access.yml
      - plans-and-backups.yml
      - proxies-and-links.yml
      - queue.yml
      - speed.yml
      - start.yml
      - structure.yml
    release_date: '2027-01-04'
  0.9.0:
    changes:
      bugfixes:
        - A closed terminal interrupts a run like Ctrl-C, with the cost report.
        - AWS - a run no longer fails when AWS does not yet know a new resource, or
          still lists a deleted one.
        - AWS - waits for Auto Scaling groups, node groups, add-ons and host keys
          end early on a lasting failure, and report its cause. A resize of EKS waits
          until the new nodes have joined.
        - NDB - NameNodes restart when data nodes are added or move, and ``site.yml``
          restarts an SQL node that stays disconnected from a started data node.
        - NDB - with ``ndb_mgmd_confirm_restart=system``, a spare with another address
          replaces the host of a data node or of the only management server. The confirmation
          used to cause an outage. Another address for a running data node or for
          one of two management servers, and new hosts for most of ZooKeeper's members,
          are rejected before any change.
        - Own machines - ``site.yml`` no longer overwrites your own ``BasicTest.jar``
          or ``kubectl``. ``teardown.yml`` keeps your ``BasicTest.jar``, your ``zoo.cfg.bak``,
          and your keys in an SQL node's data directory.
        - Own machines - a new or reinstalled host no longer blocks ``backup.yml``.
          It counts as down, with a warning.
        - Own machines - another ``ansible_user`` needs ``-e confirm_new_login=LOGIN``,
          and no longer takes the deployment from the first login silently. ``teardown.yml``
          and ``renew.yml`` revoke the deployment's SSH key for every login that has
          used it.
        - benchmark.yml - a run is invalid if a HopsFS NameNode cannot be reached
          after the load. A run shorter than a second no longer records 0 NameNodes.
        - "eks_openwhisk - an outage of OpenWhisk no longer reaches \u03BBFS's clients\
          \ as an error status, which they can report as a successful write. Waiting\
          \ requests no longer run after their clients have timed out."
        - eks_openwhisk - an upgrade is rolled back if nginx or the queue does not
          start. ``--tags namenodes`` finishes an interrupted upgrade, and ``verify.yml``
          fails until then.
        - 'eks_openwhisk - if AWS refuses to create the load balancer, the run stops
          at once and quotes AWS. Continue with ``eks_openwhisk_ingress_type: NodePort``.'
        - "experiment.yml - ``operations-paper`` and ``operations-trial`` sent every\
          \ ``mkdir`` to one deployment of \u03BBFS. These runs are measured again."
        - experiment.yml - an edited experiment file no longer replaces results silently,
          and the earlier tables stay in ``earlier/``. Lowering ``repetitions`` no
          longer drops valid runs.
        - experiment.yml - later runs inherited the NameNodes and caches of earlier
          ones. NameNodes now restart before each operation at each point, and before
          each run without a warm-up. Stored runs of ``mixed`` and ``faults`` are
          measured again, and the included experiments take up to a tenth longer.
        - experiment_report - two copies of an experiment whose directories have the
          same name are no longer averaged. Captions count only the NameNodes that
          an operation loads. Without matplotlib, earlier figures stay.
        - preflight - missing software is reported before the advice to upgrade the
          account's plan, which cannot be undone.
        - site.yml - a file in an installation directory that differs from the archive
          fails the run by name. ZooKeeper and NDB no longer count as installed because
          one of their files exists.
        - teardown.yml - if a deletion on AWS fails, the resources that it needs stay,
          such as the IAM roles of an EKS cluster.
      minor_changes:
        - '``python scripts/draw.py DIRECTORY`` draws the tables and figures of experiments
          on any machine, without a deployment. It also draws an unfinished experiment,
          and combines several. Try it on ``docs/examples/limit``.'
        - experiment.yml - continues after a client or HopsFS NameNode was terminated,
          and after the control node has slept or changed its address. It prints the
          throughput, time left and cost after each run, and writes tables and figures
          after each point.
        - experiment.yml - secrets no longer identify a run. With a value from Ansible
          Vault in Java options or Hadoop's properties, or a URL with a login in a
          property, the next run starts a new series. The earlier tables stay.
        - experiment.yml - the results say what limited a point, such as the queue,
          OpenWhisk, a saturated tier, or deployments at their limit.
        - iam_policy - the operator's policy allows the creation of the service-linked
          role for Spot Instances. Earlier policies keep working.
        - lab - ``LAMBDAFS_LAB_INCONSISTENT`` makes the AWS API eventually consistent.
        - restore.yml - ``--tags state -e confirm_lost_state=CLUSTER_NAME`` rebuilds
          a lost state directory from your own machines.
        - settings - ``lambdafs_spot`` launches clients and HopsFS NameNodes as Spot
          Instances.
        - teardown.yml - ``teardown_release_timeout`` is 20 minutes instead of 2.
      release_summary: "This release keeps secrets out of task results and benchmark\
        \ manifests. If you use Ansible Vault, AWX or URLs with a login, read the\
        \ security fixes, and rotate what has leaked. An outage of OpenWhisk no longer\
        \ lets \u03BBFS report a lost write as done, a spare can replace a dead host,\
        \ and experiments continue through a night. The first ``site.yml`` restarts\
        \ nginx and the NameNodes once. The release is tested against an emulated\
        \ AWS and on containers, and has not run on real AWS."
      security_fixes:
        - Own machines - the login's primary group could read the NDB password in
          ``ndb-config.properties``. ``site.yml`` restricts the file to the login
          and root. If that group has other members, rotate the password with ``renew.yml``.
        - Up to 0.8.0, task results had secrets from settings such as ``zookeeper_extra_settings``,
          ``driver_vm_environment``, ``eks_openwhisk_values``, Java options and URLs,
          also from Ansible Vault. AWX stored them at any verbosity, and ``-v`` printed
          them. A benchmark's ``manifest.json``, an experiment's files, exported software
          and the hosts' journals could have them too. **Check the manifests and results
          that you have published, AWX's stored jobs and any output that you have
          kept, and rotate the secrets that you find.** Now no task returns a secret,
          and results are redacted by value; ``docs/security.md`` lists the exceptions.
    fragments:
      - 00-summary.yml
      - features.yml
      - fixes.yml
      - secrets.yml
    release_date: '2027-01-05'
