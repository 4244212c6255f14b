---
minor_changes:
  - >-
    eks_openwhisk - if AWS refuses to create the load balancer, the run stops at once, quotes AWS, and names the support case and
    ``eks_openwhisk_ingress_type: NodePort`` as a way to continue. It also stops early on a missing StorageClass, and on a quota
    or policy that forbids a volume or pod.
  - eks_openwhisk - on EKS, a node port is used on a core node that is not being drained.
  - >-
    benchmark - a run of λFS records how long its HTTP requests waited in the queue, and how many were dropped. An experiment
    says if the queue or OpenWhisk limited a run.
bugfixes:
  - >-
    eks_openwhisk - an outage of OpenWhisk no longer reaches λFS's clients as an error status, which they can report as a
    successful rename. The queue holds a request that did not run, and closes the connection of one that may have run.
    ``site.yml`` restarts nginx for this.
  - eks_openwhisk - waiting requests no longer run after their clients have timed out.
  - eks_openwhisk - the load balancer passes connections through, and so adds no error status of its own. Its address stays.
  - eks_openwhisk - an upgrade waits for the pod of nginx and the queue, and is rolled back if that does not start.
  - >-
    eks_openwhisk - ``--tags namenodes`` finishes an interrupted Helm upgrade. ``verify.yml`` and a rolling restart of OpenWhisk
    fail until it is finished.
