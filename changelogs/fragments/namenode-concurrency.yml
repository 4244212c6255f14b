---
bugfixes:
  - eks_openwhisk - the derived concurrency of a NameNode is at most 50. It was up to 100 at the size ``trial`` and on small
    clusters, although the default image accepts 55 requests and lets further ones hang. The next run replaces such NameNodes.
    A higher ``eks_openwhisk_namenode_concurrency`` is still used, with a warning.
