---
minor_changes:
  - experiment - the timeline also marks when a killed NameNode left ZooKeeper (``departed_namenodes``).
bugfixes:
  - benchmark, experiment - a run is valid only if every VM and worker finished, the Spotify workload took the configured time, and
    the latencies exist. A workload that timed out was reported with half its throughput and a latency of 0. Stored runs of that kind
    are named, excluded from the figures, and measured again.
  - benchmark, experiment - NameNodes are killed and counted only during the configured duration of the workload.
