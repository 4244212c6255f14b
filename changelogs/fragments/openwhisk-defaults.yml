---
breaking_changes:
  - >-
    eks_openwhisk - the defaults are now ``eks_openwhisk_invoker_image=openwhisk/invoker:ef725a6`` and
    ``eks_openwhisk_scheduler=false``, because the invoker of λFS's fork exits at startup with the scheduler. Preflight rejects
    that pair. The next ``site.yml`` upgrades an existing release, whether it works or not. It keeps the actions, removes the
    scheduler and etcd, and restarts OpenWhisk and the NameNodes. Set ``eks_openwhisk_scheduler=true`` to keep the scheduler.
bugfixes:
  - eks_openwhisk - liveness probes no longer kill Kafka, ZooKeeper, the controller or the scheduler on a busy node.
  - eks_openwhisk - with ten or more invokers, all of them run NameNodes.
  - eks_openwhisk - without the scheduler, the controllers are restarted when the invokers' number or pool size changes.
  - eks_openwhisk - preflight warns if an invoker gets more NameNode deployments than its pool holds.
  - eks_openwhisk - a rolling restart no longer takes the last heartbeat of a deleted invoker for that of its successor.
  - whisk_probe - prefers Node.js, whose image the nodes already have, in whatever order OpenWhisk lists its runtimes.
