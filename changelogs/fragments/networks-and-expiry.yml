---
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
