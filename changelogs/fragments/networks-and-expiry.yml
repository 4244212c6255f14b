---
breaking_changes:
  - >-
    own machines - on a cluster with Cilium, ``site.yml`` needs the permission to list ``ciliumnodes``. Grant it
    to the kubeconfig's user.
  - >-
    preflight - rejects ``lambdafs_eks_endpoint_private`` set to ``false`` unless ``lambdafs_eks_endpoint_cidrs`` admits all
    addresses, or those of the nodes' NAT gateway. Behind a transit gateway or a firewall, set it to ``true``.
bugfixes:
  - >-
    preflight - rejects a Kubernetes API that the EKS nodes could not reach: a restricted public endpoint with
    ``lambdafs_eks_endpoint_private`` set to ``false``, or in a VPC with its own DNS servers. The nodes failed after 20 minutes.
  - >-
    preflight - accepts a route out of ``lambdafs_subnet_ids`` by prefix list, and rejects one to a peering connection. A prefix
    list needs ``ec2:GetManagedPrefixListEntries``, which ``iam_policy.yml`` now includes.
  - EKS - the pods of a new cluster no longer get addresses from other subnets that have the tag ``kubernetes.io/role/cni``.
  - >-
    EKS - a new core node group with one node stays in the Availability Zone of OpenWhisk's volumes. Its node could start again in
    the other zone. To correct an existing group, delete it and run ``site.yml``.
  - >-
    AWS - a run continues if AWS has carried out a request and its response was lost. The repeated request failed with errors
    such as ``InvalidSubnet.Conflict`` and ``RouteAlreadyExists``.
  - own machines - a host without an IPv4 address, and hosts that share the address of a bridge, are rejected with that cause.
  - own machines - the firewall admits NameNodes under Cilium's native routing.
  - NDB - once MySQL's repository key has expired, a run uses its renewal, if that has the same fingerprint.
  - preflight - rejects a run if the registry has deleted a runtime image whose digest the deployment keeps.
  - status.yml - reports an invoker whose Kubernetes token has expired or expires within 14 days.
