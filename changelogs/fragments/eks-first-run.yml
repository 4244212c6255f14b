---
minor_changes:
  - aws_deployment_info - add the kinds ``guardduty_endpoints`` and ``guardduty_security_groups``.
bugfixes:
  - >-
    Profiles from ``aws login`` work. They need botocore's ``crt`` extra, so install ``requirements.in`` again; a run without it
    prints that command.
  - >-
    aws_eks - CoreDNS and the EBS CSI driver are created after the nodes. If EKS reports that an add-on lacks pods, as it does
    for up to 15 minutes after ``start.yml``, the run waits for the pods instead of the status.
  - >-
    aws_eks - a new cluster, node group, add-on or security group that AWS lists late is awaited, and a missing network is
    reported.
  - >-
    The default kubeconfig is still accepted after ``aws eks update-kubeconfig`` for the same cluster, or with a renamed context.
  - >-
    eks_openwhisk - one failed image pull no longer ends Helm's wait and uninstalls the release. Only repeated refusals by the
    registry do.
  - >-
    teardown - GuardDuty's VPC endpoint and security group are deleted from the deployment's VPC, or the commands for an
    administrator are printed. A blocked network no longer keeps the deadline's state machine.
