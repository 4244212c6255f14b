---
minor_changes:
  - eks_openwhisk - the entry point ``uninstall`` removes a deployment from a Kubernetes cluster of your own, including the
    NameNodes' logs on the nodes.
bugfixes:
  - eks_openwhisk - on your own machines, a deployment records its Kubernetes cluster, and playbooks reject another one unless
    ``eks_openwhisk_confirm_new_cluster`` names it. After ``kubectl config use-context``, ``site.yml`` installed OpenWhisk and
    the NDB password in the other cluster.
  - eks_openwhisk - on your own cluster, ``site.yml`` repairs an empty CouchDB also where NetworkPolicies are enforced, as on k3s,
    and works with a DNS Service of any name, as on RKE2.
  - eks_openwhisk - on your own cluster, preflight reports a node port that is taken, and Pod Security that forbids the pods.
  - openwhisk_capacity_info - nodes that are tainted, cordoned, not ready or not x86-64 Linux no longer count, and are named. A
    node that is down does not shrink the pool of an installed release.
security_fixes:
  - eks_openwhisk - on your own cluster, OpenWhisk's API is no longer published as plain HTTP on a random node port or on port 80
    of a load balancer. Preflight names public node addresses, on which λFS is open without a key. If you use OpenWhisk's event
    providers or API gateway, restart their pods after the upgrade.
