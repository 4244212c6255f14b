---
major_changes:
  - >-
    With ``lambdafs_cloud: none``, ``site.yml`` and the playbooks that operate a deployment run on your own Debian or Ubuntu hosts
    and any Kubernetes cluster, without AWS. See ``docs/own_machines.md``.
minor_changes:
  - openwhisk_capacity_info - the options ``cluster_nodes`` and ``node_label`` take the capacity from Kubernetes nodes.
bugfixes:
  - >-
    eks_openwhisk - a load balancer with an IP address, and ``NodePort`` without ``eks_openwhisk_api_host``, no longer fail after
    ten minutes. The self-signed certificate covers that address.
