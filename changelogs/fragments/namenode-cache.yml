---
breaking_changes:
  - >-
    λFS's metadata cache is off by default, because it returned deleted entries, and ``mkdir -p`` could then skip a directory
    without an error. ``site.yml`` restarts the NameNodes of an existing deployment. Experiments turn the cache on while they
    measure λFS. To keep it for single benchmarks, set ``lambdafs_namenode_cache`` to ``true``. A manifest's ``namenode_cache``
    says which was measured.
