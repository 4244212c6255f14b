---
minor_changes:
  - experiment - the timeline also marks when a killed NameNode left ZooKeeper (``departed_namenodes``).
  - experiment - results record whether OpenWhisk's scheduler ran, and each mode is a series of its own. The ``autoscaling-*``
    experiments turn the scheduler on while they run.
bugfixes:
  - benchmark, experiment - a run is valid only if every VM and worker finished, the Spotify workload took the configured time,
    and the latencies exist. A workload that timed out was reported with half its throughput and a latency of 0. Stored runs of
    that kind are named, excluded from the figures, and measured again.
  - benchmark, experiment - NameNodes are killed and counted only during the configured duration of the workload.
  - experiment - a reset no longer empties a directory that was moved out of the experiment's tree meanwhile, and leaves no
    orphaned rows or wrong lease counts. A ``subtree_root`` that NDB cannot store is rejected.
  - experiment - the VMs of an interrupted experiment are removed even if its files cannot be deleted.
  - experiment - a library that is shaded into a new NameNode jar is no longer reported as missing from the NameNodes.
  - experiment - axis labels no longer overlap, and ``workload_warmup_wait_ms`` is reported as having no effect.
  - file_system - after a reformat that was interrupted or skipped the tag ``openwhisk``, the next ``site.yml`` restarts the
    NameNodes, which kept the erased namespace in their caches.
