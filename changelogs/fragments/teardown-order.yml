---
bugfixes:
  - >-
    teardown.yml - a deleted resource that AWS still lists no longer ends the run, and an Elastic IP is released
    although EC2 first answers that its network interface does not exist.
  - >-
    teardown.yml - if a deletion fails, the resources that it needs stay, such as the IAM roles of an EKS cluster or the
    route to an instance.
minor_changes:
  - >-
    teardown.yml - ``teardown_release_timeout`` is 20 minutes instead of 2, and IAM resources are deleted after volumes
    and addresses.
