---
minor_changes:
  - benchmark - a run has a third of the tasks, and needs less CPU time on the control node.
bugfixes:
  - >-
    benchmark - the failed operations of the Spotify workload are counted, and a run with more than
    ``benchmark_max_failed_percent`` of them is invalid. Runs that 0.10.0 has stored stay valid, with an empty ``failed_ops``.
