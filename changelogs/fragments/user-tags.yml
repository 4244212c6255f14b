bugfixes:
  - A changed value in ``lambdafs_tags`` now reaches all resources, including VMs, volumes, EKS nodes, the Elastic IP and the
    key pair. A tag that is removed from the setting is removed from them, which needs the regenerated operator's policy.
  - A first run no longer skips the VMs and fails with "no reason" when EC2 briefly does not list the new security group, and a
    new client that EC2 lists late is no longer left unconfigured.
minor_changes:
  - aws_deployment_info - the option ``expected_ids`` waits until AWS lists resources that are known to exist.
