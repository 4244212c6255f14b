---
argument_specs:
  main:
    version_added: 0.1.0
    short_description: Start creating the EKS cluster
    description:
      - Creates the IAM roles of the control plane and the nodes, and starts creating the cluster without waiting for it.
      - Requires the subnets and the security group of the C(aws_network) role.
      - Does nothing if C(lambdafs_eks) is false.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: {}
  finish:
    version_added: 0.1.0
    short_description: Wait for the EKS cluster and complete its setup
    description:
      - Run it in a later play than the C(main) entry point, on the same host.
      - Creates the kubeconfig, the OIDC provider, add-ons, node groups, administrator access and the default StorageClass.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: &check
      aws_eks_check_image:
        type: str
        default: public.ecr.aws/eks-distro/kubernetes/pause:3.10
        description:
          - Container image of the temporary pod that tests volume provisioning. Only for AWS.
      aws_eks_check_timeout:
        type: int
        default: 300
        description:
          - How long to wait, in seconds, for the temporary pod to be ready with its volume. Only for AWS.
  verify:
    version_added: 0.1.0
    short_description: Verify the EKS cluster
    description:
      - Checks that the nodes of each group are ready, the add-ons are active, and a temporary claim gets a volume.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: *check
  stop:
    version_added: 0.2.0
    short_description: Scale the node groups to zero
    description:
      - The C(finish) entry point scales them up again.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options: {}
