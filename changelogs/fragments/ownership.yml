---
minor_changes:
  - The state directory records the account, region, project and name of its deployment, and playbooks reject a mismatch.
    An existing directory is adopted where its deployment is found. Every run prints its account and region.
bugfixes:
  - The region of the AWS profile is used, as by the AWS CLI. If your deployment is in us-east-1 and your profile names another
    region, playbooks now ask you to set ``lambdafs_region``.
  - Subnets, security groups, key pairs and IAM roles of others are no longer taken over because of a matching CIDR or name, and
    routes that others added to the deployment's route tables stay.
  - Backup retention no longer removes the backups of a deployment of the same name in another account, region or project.
  - With ``lambdafs_state_store=parameter_store``, ``site.yml`` no longer fails on the checkout of OpenWhisk's chart,
    which it tried to store.
  - OpenWhisk's load balancer no longer spreads into subnets of others in a shared VPC. The next run creates one Helm
    revision for this.
  - Teardown no longer deletes what Kubernetes created for another, deleted EKS cluster of the same name.
  - A profile beside access keys in the environment gives one message that names the variables.
  - Without ``HOME``, the state, the SSH key and backups are in the account's home directory. Move backups that are in
    ``/lambdafs-backups`` there.
