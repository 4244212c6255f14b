---
bugfixes:
  - preflight - missing software is reported first, and in the same run as the account's plan and quotas. Before, the first error
    advised an upgrade that cannot be undone, although no software was available.
  - aws_eks - a node group whose instances EC2 refuses ends the run with EC2's cause, instead of a timeout without one. So does
    an add-on whose pods cannot start.
  - aws_eks - after a resize, the run waits until the new nodes have joined.
  - aws_scaling - the wait for an Auto Scaling group ends early on any launch that keeps failing, not only on a shortage.
  - ec2_host_keys - an instance that EC2 has terminated is reported with its cause, and is no longer awaited.
