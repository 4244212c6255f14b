---
minor_changes:
  - experiment - with ``scale_out``, λFS gets upstream's concurrency of 4 and a pool that evicts nothing. Without it, warm
    reads add no NameNode. The included ``-paper`` experiments have it, except ``autoscaling`` and ``faults``, so they
    measure λFS again, as a new series.
bugfixes:
  - eks_openwhisk - the derived concurrency of a NameNode is at most 50. It was up to 100 at the size ``trial`` and on small
    clusters, although the default image accepts 55 requests and lets further ones hang. The next run replaces such NameNodes.
    A higher ``eks_openwhisk_namenode_concurrency`` is still used, with a warning.
