---
minor_changes:
  - settings - ``lambdafs_spot`` launches clients and HopsFS NameNodes as Spot Instances. Preflight checks their quota, costs use
    their current prices, and a benchmark's manifest counts them.
  - iam_policy - the operator's policy allows the creation of the service-linked role for Spot Instances. Earlier policies keep
    working.
