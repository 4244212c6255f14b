---
# Throughput and latency by the size of a NameNode's metadata cache, for lambdafs_size=paper
systems: [lambdafs, hopsfs_cache]
clients: 8
axis:
  cache_entries: [100, 1000, 10000, 100000]
repetitions: 3
warmups: 0
hopsfs_namenodes: 8
settings:
  threads: 128
  operations: 3072
  trials: 3
  heap_gib: 32
operations:
  reads_v2:
# 21,760 files
prepare:
  threads: 64
  operations: 64
