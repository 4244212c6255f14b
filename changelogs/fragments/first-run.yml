---
minor_changes:
  - >-
    preflight role - checks the region's default EBS key before instances are launched. If it is a customer managed key that
    the operator or Auto Scaling cannot use, the run stops and names the permissions that the key needs.
  - >-
    iam_policy.yml - the operator policy allows ``ec2:GetEbsDefaultKmsKeyId``, ``kms:DescribeKey``, ``kms:GetKeyPolicy`` and
    ``kms:ListGrants`` for that check. With an earlier policy, preflight prints a warning and continues. To stay within IAM's
    size limit, the policy allows ``ec2:*Instances`` and ``ec2:*Address`` on resources with the project's tag.
bugfixes:
  - >-
    preflight role - simulates each action on a well-formed ARN of its own resource type. The IAM policy simulator denies any
    other ARN, so preflight rejected even administrators. Actions that the simulator refuses in one request are simulated
    separately.
  - >-
    preflight role - a missing permission or permissions boundary stops the run. Under the generated policy it only caused a
    warning, and the run failed after it had created billed resources.
  - >-
    aws_compute role - retries the start of an instance for two minutes while EC2 reports ``LaunchPlan instance type does not
    match`` after a change of the instance type.
  - >-
    teardown.yml - releases an Elastic IP address or deletes a route table whose association ended during the run. Under the
    operator policy, the resource was left with ``UnauthorizedOperation``.
