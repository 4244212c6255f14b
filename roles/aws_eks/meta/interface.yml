---
inputs:
  _aws_eks_restores_sizes: true to give the node groups the sizes from before a stop
  _aws_eks_defers_waits: true to let stop.yml skip busy node groups and foreign nodes, for a later call without it
results:
  _aws_eks_requested: the result of the request that creates or updates the cluster
