---
breaking_changes:
  - >-
    New deployments on AWS keep their clients, HopsFS NameNodes and invoker nodes in NDB's Availability Zone, because chance
    affected the latencies. Existing deployments stay as they are. For a new one with fixed addresses in both subnets, or to add
    runs to the results of a deployment in two zones, set ``lambdafs_single_zone`` to ``false``.
bugfixes:
  - No unattended upgrade starts during a benchmark or between the runs of an experiment. APT's timers are not changed.
  - >-
    An experiment waits for Spot capacity until ``aws_scaling_timeout``, and then continues On-Demand. If it cannot get its VMs,
    it restores the sizes of the Auto Scaling groups.
  - An experiment's forecast uses only runs with the same load, and is never shorter than its workloads.
  - Auto Scaling no longer replaces a healthy client to even out the Availability Zones.
  - Redacting a large log needs little memory, and pruning many backups takes linear time.
