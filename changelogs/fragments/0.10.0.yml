---
release_summary: >-
  The defaults give no stale answer, lose no acknowledged write and serve no stranger. To upgrade, install the requirements again,
  take the steps under "Breaking Changes", and run ``site.yml``. It restarts NDB, ZooKeeper, OpenWhisk and the NameNodes once.
  ``docs/porting.md`` has the details.
breaking_changes:
  - >-
    The control node needs Python 3.14 or 3.15, and Ansible 15. Run ``make venv``, install the requirements in a new virtual
    environment, or rebuild the execution environment, which is now based on Fedora 45.
  - >-
    λFS's metadata cache is off, because it returned deleted entries. Experiments turn it on while they measure λFS. To keep it
    for single benchmarks, set ``lambdafs_namenode_cache`` to ``true``.
  - >-
    λFS's NameNodes require a generated key. Restart client programs that run during the upgrade, and add
    ``serverless.openwhisk.auth`` to configurations of your own.
  - >-
    Your own machines get a firewall. First list Prometheus and other clients outside the inventory in
    ``lambdafs_operator_cidrs``, or set ``lambdafs_firewall`` to ``false``.
  - >-
    OpenWhisk's internal load balancer admits only the deployment's subnets. First list other callers in
    ``eks_openwhisk_source_cidrs``.
  - OpenWhisk's API gateway is not served. Call your own actions as web actions instead of through ``wsk api``.
  - The queue's image is ``haproxy:3.0.26``. First add it to your mirror of the images, if you have one.
  - A deployment keeps its NameNodes' image when the tag moves. To switch to the new image, run ``playbooks/upgrade.yml``.
  - HopsFS's web server and ZooKeeper's AdminServer listen only on 127.0.0.1. Reach them through an SSH tunnel.
  - >-
    Removing a network setting no longer restores its default, so that a forgotten settings file neither moves nor opens a
    deployment. Set the default explicitly.
  - >-
    The connection modes ``private`` and ``bastion`` need the private range of the control node or the bastion in
    ``lambdafs_operator_cidrs``.
  - >-
    An existing VPC without an internet gateway is rejected; use ``lambdafs_subnet_ids``. If an earlier release has attached a
    gateway to your VPC, delete it after the teardown.
  - >-
    New deployments keep clients and NameNodes in one Availability Zone. To add runs to results from two zones, set
    ``lambdafs_single_zone`` to ``false``.
  - >-
    The teardown deletes your own tables, the results of AWX jobs, and a stopped deployment only with the ``confirm_data_loss``
    that it prints. Add that to your scripts, and run ``awx.yml`` again.
  - >-
    A connection variable that is a template of ``inventory_hostname`` is rejected in extra variables, in a play's variables and
    as ``ansible_become_user``. Move it to the inventory, and set ``ansible_become_user`` to ``root``.
  - Experiments need scipy. Install the requirements again, or rebuild the execution environment.
  - A run with a damaged manifest stops the experiment and the drawing. Restore the file, or move the run's directory away.
  - >-
    A benchmark's manifest has no percentiles where they would be biased, as for ``write`` and ``random_workload``. Check
    for them before your script reads them.
  - A bundle's ``SHA256SUMS`` in UTF-16 is rejected. Save it as UTF-8.
removed_features:
  - >-
    Only the names under "What is public" in ``docs/installation.md`` remain. Call those instead of internal plugins, entry points
    and playbooks; instead of ``playbooks/ndb.yml``, run ``site.yml --tags ndb``.
  - An inventory of your own machines in the checkout's root. Move it to ``inventory/own``, and pass ``-i inventory/own``.
  - >-
    Settings in ``playbooks/group_vars``, and paths relative to ``playbooks``. Move the settings to
    ``group_vars/all/settings.yml``, and make the paths absolute.
minor_changes:
  - The playbook ``namenode_jar.yml`` deploys a rebuilt jar, and fails with the NameNode's exception if it does not start.
  - >-
    The JVM options of λFS's NameNodes are in ``eks_openwhisk_namenode_jvm_options``, and ``renew_now=namenode_key`` rotates
    their key.
  - The setting ``lambdafs_subnet_ids`` deploys into existing private subnets, without any public address.
  - >-
    Any Hadoop property can be an experiment's axis. A system that the axis does not affect is measured once, and the directory
    ``repeat`` of the results repeats the experiment.
  - >-
    Each run is reduced to ``summary.json``, from which tables and figures are drawn. Draw earlier results once before you delete
    their logs.
  - hadoop_config - add the option ``temporary_properties``.
  - whisk_deployments, whisk_deployments_info - add the option ``key``.
bugfixes:
  - With amazon.aws 12, ``teardown.yml`` no longer fails when it looks for the instances that use a role.
  - No acknowledged write is lost when all data nodes stop without a management server, as during its replacement.
  - The queue no longer runs a request whose client has left.
  - >-
    A delegated task reaches the host that it names if a connection variable is a template. If your inventory has one, run
    ``rolling_restart.yml`` and ``backup.yml`` again.
  - Data nodes and ZooKeeper servers that have lost only their data count as lost, and start no empty cluster.
  - The status of NDB is not healthy when it is out of memory or API slots. Its management server can write the cluster log.
  - The teardown keeps an IAM role that somebody else uses, and its plan gives the age of the newest backup.
  - >-
    A drawing loses no number and computes none from a part of the files. A series has one baseline, runs of different
    deployments are separate series, and figures ignore your ``matplotlibrc``.
  - >-
    An experiment postpones unattended upgrades, waits for Spot capacity and then continues On-Demand, and forecasts only from
    comparable runs.
  - >-
    Upstream's software starts on Ubuntu 24.04. An exported bundle has the libraries that its native code needs; if a host rejects
    an earlier bundle, export it again.
  - Preflight detects VPC Block Public Access, and a failed request leaves no second VPC, gateway or address.
