---
minor_changes:
  - >-
    VMs are created by ``amazon.aws.ec2_instance`` again. A capacity shortage ends the run after a few minutes of retries
    for one VM.
  - If software is missing, preflight reports whether upstream's AMIs are still visible, and suggests only what can work.
bugfixes:
  - Provisioning waits until EC2 lists a new instance, instead of failing with "Found no running".
  - A deregistered AMI, or a deployed bundle that was deleted, fails only a run that needs it for a new instance.
  - The command for a profile with MFA no longer needs AWS CLI 2, and keeps the profile selected if it fails.
  - For a new SSH key, preflight prints the command that authorizes it on the existing VMs.
  - For a node group that a capacity shortage has degraded, the message has every step to another instance type.
  - Suggested ``kubectl`` commands name the deployment's kubeconfig.
  - The documented cron line for backups selects an AWS profile and keeps a log.
  - After the checkout has moved, ``make venv`` recreates the environment, and the kubeconfig finds the AWS CLI on ``PATH``.
  - The suggested command for missing Python packages also works in an environment that uv created.
