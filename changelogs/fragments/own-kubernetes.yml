---
minor_changes:
  - eks_openwhisk - the entry point ``uninstall`` removes a deployment from a Kubernetes cluster of your own, including the
    NameNodes' logs on the nodes.
bugfixes:
  - eks_openwhisk - on your own machines, a deployment records its Kubernetes cluster, and playbooks reject another one unless
    ``eks_openwhisk_confirm_new_cluster`` names it. After ``kubectl config use-context``, ``site.yml`` installed OpenWhisk and
    the NDB password in the other cluster.
