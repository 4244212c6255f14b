---
breaking_changes:
  - >-
    On your own machines, ``site.yml`` installs nftables and closes the deployment's ports to all but its hosts, its Kubernetes
    nodes and pods, and ``lambdafs_operator_cidrs``. Until now, whoever reached the hosts could change all metadata. Before the
    upgrade, list other clients and Prometheus in that setting; the run stops and names those that are connected.
    ``lambdafs_firewall: false`` turns the firewall off.
