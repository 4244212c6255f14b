---
bugfixes:
  - >-
    eks_openwhisk role - ``db.wipeAndInit`` in ``eks_openwhisk_values`` applies only to a first install, where it used
    to empty the
    database at each upgrade. An external CouchDB (``db.external``) is wiped and initialized only with that value.
  - >-
    playbooks - with EKS, variables that would send Kubernetes requests to another cluster or as another user, such as
    ``K8S_AUTH_HOST``, are rejected.
  - >-
    eks_openwhisk role, helm_release, openwhisk_images_info - variables such as ``HELM_DRIVER``, ``HELM_KUBECONTEXT`` and
    ``GIT_DIR`` are ignored. With ``HELM_DRIVER=configmap``, a run installed OpenWhisk again and wiped its database.
  - >-
    helm_release - if Helm has no record of a release whose claims or workloads exist, the module adopts them without
    ``first_values``, so OpenWhisk's database keeps its data.
  - inventory - SSH works with many keys in ssh-agent, and with a space in ``lambdafs_state_dir``.
  - >-
    preflight role - a key that has a passphrase, or no file, must be in ssh-agent. The run used to fail only after it had created
    the instances. The commands that repair a key file now work for paths with spaces.
  - >-
    zookeeper, eks_openwhisk and driver_vm roles - health checks bypass the ``http_proxy`` and ``https_proxy`` of a VM.
  - aws_eks role - the cached Kubernetes token is discarded when the SSO login changes or the cluster rejects the token.
