---
security_fixes:
  - >-
    OpenWhisk's internal load balancer admits only the deployment's subnets, instead of everything that is routed to the VPC.
    ``site.yml`` changes an existing one in place. Before that, list other callers in ``eks_openwhisk_source_cidrs``.
