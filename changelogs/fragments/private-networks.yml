---
security_fixes:
  - >-
    aws_network - an existing VPC without an internet gateway is rejected. Earlier releases attached one without tags, which the
    teardown left behind. If you have deployed into such a VPC, delete that gateway after the teardown.
  - >-
    A run without the settings file no longer creates a second VPC, security group, EKS cluster or OpenWhisk release, opens SSH or
    the Kubernetes API, adds a NAT gateway or a load balancer, or turns off the control plane's logs. To return to the default of
    such a setting, set it explicitly. Run ``site.yml`` once with your settings, so that the deployment remembers
    ``lambdafs_nat_gateway`` and OpenWhisk's namespace and release.
bugfixes:
  - >-
    The connection modes ``private`` and ``bastion`` work with the security group. Set ``lambdafs_operator_cidrs`` to the private
    range of the control node or the bastion; preflight now asks for it. Private ranges reach the private Kubernetes endpoint,
    and are no longer sent to EKS for the public one, which refused them after the VMs existed.
  - A connection that a bastion drops because of sshd's ``MaxStartups`` is repeated, so 20 forks no longer lose hosts.
minor_changes:
  - >-
    settings - ``lambdafs_subnet_ids`` deploys into two existing private subnets. The deployment then creates no subnet, gateway,
    route or public address, and its IAM policy allows none.
