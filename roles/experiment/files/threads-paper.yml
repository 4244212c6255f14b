---
# Throughput and latency by client threads, for lambdafs_size=paper
paper_figure: 11
systems: [lambdafs, hopsfs, hopsfs_cache]
scale_out: true
clients: 7
axis:
  threads: [1, 2, 4, 8, 16, 32, 64, 128]
repetitions: 3
warmups: 0
hopsfs_namenodes: 8
settings:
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
