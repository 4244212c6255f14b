---
minor_changes:
  - Playbooks - a run that changes nothing asks AWS for about a quarter as much. VMs, network and EKS cluster are looked at once,
    and no module runs for what is right.
  - aws_preflight_info - asks IAM's simulator twice instead of once a resource, and for quotas only where a deployment needs more
    than it has.
  - aws_prices_info - keeps AWS's answers for a day, by the option C(path).
  - ec2_host_keys - takes VMs that were listed already, by the option C(instances).
  - aws_deployment_info - asks for EKS's clusters and for subnets once, however many kinds need them.
  - iam_roles_info - a module that reads several roles at once; EKS's roles are written only where they differ.
  - scaling_groups_info - leaves out subnets and security groups, by the option C(network).
  - aws_preflight_info - returns the deployment's C(resources) that it saw, and keeps zones and instance types for a day, by the
    option C(offers_file), which openwhisk_capacity_info takes too.
  - eks_access_entry_info - leaves out principals, by the option C(exclude).
  - scaling_groups_info - asks for the latest versions of all launch templates at once.
bugfixes:
  - Lab - instances tell their processors, so that those that run count against the quota of vCPUs.
