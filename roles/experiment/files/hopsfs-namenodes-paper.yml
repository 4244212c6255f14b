---
# Throughput and latency by number of HopsFS NameNodes, for lambdafs_size=paper
paper_figure: 12
systems: [hopsfs, hopsfs_cache]
clients: 8
axis:
  hopsfs_namenodes: [1, 2, 4, 8]
repetitions: 3
warmups: 0
settings:
  threads: 128
  operations: 3072
  trials: 3
  heap_gib: 32
operations:
  reads_v2:
  write:
    operations: 512
prepare:
  threads: 64
  operations: 64
