---
results:
  _aws_scaling_plan: the changes to launch templates and Auto Scaling groups; defined after preflight.yml
  _aws_scaling_steps: the steps of groups.yml, each with its pending items
