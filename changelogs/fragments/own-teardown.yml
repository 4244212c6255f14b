---
minor_changes:
  - >-
    ``teardown.yml`` works on your own machines, also for a deployment of 0.6.0. It removes what the deployment provably
    created on the hosts and in Kubernetes, and names what stays, such as packages, backups and a host that is down.
