---
inputs:
  _aws_eks_restores_sizes: true to give the node groups the sizes from before a stop
results:
  _aws_eks_requested: the result of the request that creates or updates the cluster
