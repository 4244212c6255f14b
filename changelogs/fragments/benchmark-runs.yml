---
bugfixes:
  - >-
    benchmark - the failed operations of the Spotify workload are counted, and a run with more than ``benchmark_max_failed_percent`` of them
    is invalid. Runs that 0.10.0 has stored stay valid, and their ``failed_ops`` stays empty.
