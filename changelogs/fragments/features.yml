---
minor_changes:
  - >-
    ``python scripts/draw.py DIRECTORY`` draws the tables and figures of experiments on any machine, without a deployment. It
    also draws an unfinished experiment, and combines several. Try it on ``docs/examples/limit``.
  - >-
    experiment.yml - continues after a client or HopsFS NameNode was terminated, and after the control node has slept or changed
    its address. It prints the throughput, time left and cost after each run, and writes tables and figures after each point.
  - >-
    experiment.yml - the results say what limited a point, such as the queue, OpenWhisk, a saturated tier, or deployments at
    their limit.
  - >-
    experiment.yml - secrets no longer identify a run. With a value from Ansible Vault in Java options or Hadoop's properties,
    or a URL with a login in a property, the next run starts a new series. The earlier tables stay.
  - settings - ``lambdafs_spot`` launches clients and HopsFS NameNodes as Spot Instances.
  - >-
    iam_policy - the operator's policy allows the creation of the service-linked role for Spot Instances. Earlier policies keep
    working.
  - >-
    restore.yml - ``--tags state -e confirm_lost_state=CLUSTER_NAME`` rebuilds a lost state directory from your own machines.
  - teardown.yml - ``teardown_release_timeout`` is 20 minutes instead of 2.
  - lab - ``LAMBDAFS_LAB_INCONSISTENT`` makes the AWS API eventually consistent.
