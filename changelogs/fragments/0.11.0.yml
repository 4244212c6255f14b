---
release_summary: >-
  One command compares builds of λFS, and its results can be published and repeated. This release also mends backups that
  lacked a data node's part, and a firewall that could stay open. To upgrade, run ``make venv`` or rebuild the execution
  environment, take the steps under "Breaking Changes" and "Security Fixes", and run ``site.yml`` with unchanged settings.
  It restarts NDB's data nodes, parts of OpenWhisk and the NameNodes once. ``docs/porting.md`` has the details. The release
  is tested against an emulated AWS and on containers, and has not run on real AWS.
major_changes:
  - >-
    The key ``variants`` of an experiment lists jars, bundles, properties and settings. One command deploys them in turns,
    compares them with the first one, and restores the deployment. ``docs/comparison.md`` leads from an empty AWS account to
    a published comparison.
minor_changes:
  - >-
    ``scripts/check.py FILE`` checks an experiment's file without a deployment, and prints its runs, duration and cost.
  - >-
    ``scripts/draw.py RESULTS --publish DIR`` writes a copy of the results without paths, names and secrets. Its ``repeat/``
    has the jars, versions, settings and commands that repeat the experiment.
  - >-
    An experiment's key ``metrics`` reads your own counters from the NameNodes' logs, and its key ``clients`` is optional.
  - >-
    Figures and ratios have the p99 latency, and single operations get a latency distribution. The tables have the columns
    ``series``, ``variant`` and ``point``. Only a caveat with the word "emulated" or "fake" is red.
  - >-
    ``experiment.yml --tags abandon`` removes the VMs, files and settings of an interrupted experiment, and keeps its
    results.
  - >-
    ``make venv`` downloads Python 3.14 if the system lacks it, as Debian 12 and 13 do.
  - >-
    A run that changes a parameter of NDB prints its old and new value, and that the data nodes will restart.
  - >-
    hadoop_config - add the option ``overrides``.
  - >-
    helm_release - add the option ``node_volumes``.
breaking_changes:
  - >-
    A new deployment stores HopsFS in its own database, ``hopsfs_metadata``, and ``confirm_format`` erases both file
    systems. Existing deployments keep their databases. To share one, or to restore a backup of a shared one, first run
    ``site.yml -e lambdafs_hopsfs_database=vanilla_hopsfs``.
  - >-
    ``restore.yml`` no longer skips a newer backup. If the newest has a ``backup_name``, is a safety backup, or is from
    another deployment, add ``-e backup_name=NAME``.
  - >-
    An omitted ``backup_keep`` is the number that was last set, but at least 7. To let earlier backups expire, run
    ``backup.yml`` once with ``backup_keep`` set.
  - >-
    An omitted ``backup_location`` is the one that was last set. To return to the default, run ``backup.yml`` once with ``-e
    backup_location=~/lambdafs-backups``.
  - >-
    ``site.yml`` and ``start.yml`` reject another NDB version, archive or installation method. Run
    ``playbooks/upgrade.yml``. In your own playbook, take a backup and set ``ndb_common_upgrade=true``.
  - >-
    The role ``ndb_datanode`` formats only the data volume of the collection's EC2 instances. Name any other new disk in
    ``ndb_datanode_data_device``.
  - >-
    ``site.yml`` and ``namenode_jar.yml`` always deploy the jar of the bundle in ``lambdafs_software``. To keep a jar of
    your own, add ``eks_openwhisk_namenode_jar`` to your settings.
  - >-
    On your own machines, ``eks_openwhisk_persistence`` defaults to ``true``, so the next ``site.yml`` initializes
    OpenWhisk's database again, and the nodes must reach GitHub. If the run names actions or keys of your own, move them as
    ``docs/openwhisk.md`` describes, or keep the setting ``false``.
  - >-
    The firewall of your own machines admits only the Kubernetes nodes that can run NameNodes. First add the nodes of other
    pods that connect, such as Prometheus, to ``lambdafs_operator_cidrs``. With Cilium, allow the kubeconfig's user to list
    ``ciliumnodes``.
  - >-
    ``lambdafs_eks_endpoint_private`` set to ``false`` is rejected unless ``lambdafs_eks_endpoint_cidrs`` admits the nodes'
    NAT gateway. Behind a transit gateway or a firewall, set it to ``true``.
  - >-
    The collection needs kubernetes.core 6.6, and its locks have the current urllib3, which rejects Kubernetes certificates
    without key identifiers or a key usage. Install the requirements again; the error names the remedies for such a cluster.
  - >-
    Each repetition of an experiment has restarted NameNodes and its own warm-up runs. Stored runs that shared their
    NameNodes are measured again, and their tables stay in ``earlier/``. To keep the duration of a file with
    ``warmup_trials``, set ``warmups: 0``.
  - >-
    An experiment rejects a property that the build does not know. Correct the name, or list it in ``declared_properties``.
  - >-
    A property's value in an experiment's file arrives as typed. Write ``true``, ``false`` and ``1000`` instead of ``on``,
    ``off`` and ``1_000``; to keep the stored runs of ``0.50``, write ``0.5``. Give ``benchmark_workload_extra`` only
    numbers, booleans and plain ASCII text.
  - >-
    An experiment's file with a secret is rejected. Move the secret to ``driver_vm_properties`` or
    ``file_system_namenode_properties``.
  - >-
    ``ratios.csv`` has further rows for p99. Select its rows by the column ``metric``.
  - >-
    helm_release - an upgrade that would delete a PersistentVolumeClaim with data is rejected. To remove one, first run
    ``kubectl delete pvc NAME --wait=false``.
security_fixes:
  - >-
    On your own machines, ZooKeeper, NDB and HopsFS no longer start without the firewall, and stopping its unit no longer
    opens the ports. To open them, set ``lambdafs_firewall`` to ``false``.
  - >-
    λFS's NameNodes no longer log their key or the NDB password. Earlier logs can hold both, so run ``playbooks/renew.yml -e
    renew_now=namenode_key,ndb_password``.
  - >-
    CouchDB with persistence no longer logs OpenWhisk's API keys, and its Job no longer logs the password. If you collect
    pod logs, delete the earlier ones. In a new database, three unused accounts no longer have published passwords.
  - >-
    Results stored ``ssl.keystore.pass``, Hadoop's other sensitive keys, and passwords in ``workload_extra``. If you have
    shared results, change such a secret, and share copies from ``draw.py --publish`` instead.
bugfixes:
  - >-
    **Verify your backups.** A backup could hold one data node's part twice and lack another's, for example if the control
    node was a data node's host, and cannot be restored then. ``playbooks/backup.yml --tags list`` shows it as ``DAMAGED``;
    take a new one.
  - >-
    Retention no longer counts a link to a backup as a second backup, and a restore no longer fails if a NameNode's pod ends
    just before it is deleted.
  - >-
    Stopping data nodes while no management server runs no longer loses acknowledged rows.
  - >-
    A forgotten database name, data directory, StorageClass or release name no longer starts an empty service beside the
    data, or deletes it. The settings reference lists what a deployment remembers.
  - >-
    A task for another host no longer runs on the control node if one host has ``ansible_connection=local``.
  - >-
    An interrupted experiment no longer leaves the metadata caches on, which return stale data.
  - >-
    An incomplete copy of the samples no longer gives wrong latencies, the Spotify workload's failed operations are counted,
    and runs on different versions of NDB or ZooKeeper are separate series.
  - >-
    A drawing keeps an edited table or caption, writes no text that a spreadsheet evaluates, and gives a system the same
    color in every figure.
  - >-
    A property that is removed from the settings is removed from Hadoop's files. Those that you removed before this release
    stay until you delete them from the files.
  - >-
    ``namenode_jar.yml`` rolls back if the NameNode does not start, and accepts a jar below ``/root``.
  - >-
    The firewall no longer restarts every second on Debian 13, admits NameNodes under Cilium's native routing, and is
    planned in less than a second for 500 hosts.
  - >-
    The execution environment can be built, and the AWX jobs that need OpenWhisk work. A Python or ansible-core that is too
    old is named as the cause.
  - >-
    A run continues if AWS's response to a request was lost, or MySQL's repository key was renewed. Preflight rejects a
    Kubernetes API that the nodes could not reach, and a runtime image that was deleted.
  - >-
    A new core node group with one node stays in the Availability Zone of OpenWhisk's volumes. To correct an existing group,
    delete it and run ``site.yml``.
  - >-
    ``status.yml`` lists the same problems in every format, reports an invoker's expiring token, and no longer reports a
    deployment with one file system as degraded.
