---
# Throughput and latency by client threads, for lambdafs_size=trial
paper_figure: 11
systems: [lambdafs, hopsfs, hopsfs_cache]
clients: 2
axis:
  threads: [1, 4, 16]
repetitions: 3
warmups: 0
hopsfs_namenodes: 1
settings:
  operations: 512
  trials: 3
  heap_gib: 1
operations:
  reads_v2:
  write:
