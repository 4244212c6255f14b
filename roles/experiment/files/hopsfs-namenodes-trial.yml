---
# Throughput and latency by number of HopsFS NameNodes, for lambdafs_size=trial
paper_figure: 12
systems: [hopsfs, hopsfs_cache]
clients: 2
axis:
  hopsfs_namenodes: [1, 2]
repetitions: 3
warmups: 0
settings:
  threads: 16
  operations: 512
  trials: 3
  heap_gib: 1
operations:
  reads_v2:
  write:
