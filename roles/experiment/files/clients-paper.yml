---
# Throughput and latency by number of clients, for lambdafs_size=paper
systems: [lambdafs, hopsfs, hopsfs_cache]
scale_out: true
clients: [1, 2, 4, 8]
repetitions: 3
warmups: 0
# With as many processors as λFS's NameNodes have on 8 invoker nodes
hopsfs_namenodes: 8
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
