---
minor_changes:
  - >-
    benchmark, experiment - a run records λFS's cold starts and evictions, and the CPU use of clients, NameNodes, NDB and
    ZooKeeper. One whose NameNodes thrashed is invalid, and the table of ratios names a saturated tier.
  - eks_openwhisk - preflight warns if the invoker nodes hold more NameNodes than NDB has API slots.
bugfixes:
  - >-
    eks_openwhisk - under load, λFS's NameNodes no longer evict each other without end. ``eks_openwhisk_namenode_concurrency`` now
    defaults to ``0``, which selects it by the room in the pool, and ``eks_openwhisk_invoker_replicas`` to ``1``.
  - eks_openwhisk - successful blocking invocations are no longer stored in CouchDB, which they could fill.
