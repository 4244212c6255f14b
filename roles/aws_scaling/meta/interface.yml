---
inputs:
  _aws_scaling_falls_back: whether to wait for Spot capacity until aws_scaling_timeout, and then launch On-Demand Instances
results:
  _aws_scaling_plan: the changes to launch templates and Auto Scaling groups; defined after preflight.yml
  _aws_scaling_replaced: the states of the groups after an instance refresh
  _aws_scaling_settled: the states of the groups that the plan has waited for
  _aws_scaling_steps: the steps of groups.yml, each with its pending items
