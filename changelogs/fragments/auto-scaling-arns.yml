---
bugfixes:
  - >-
    The operator's policy now has valid ARNs for the Auto Scaling groups. By AWS's rule for wildcards, the earlier ones
    match no group, which denies creating and stopping them. ``stop.yml`` may also stop a group of another name that
    has the deployment's tags. Update the policy with the one that ``playbooks/iam_policy.yml`` generates.
