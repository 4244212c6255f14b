---
# Throughput and latency by number of λFS's NameNode deployments, for lambdafs_size=paper
systems: lambdafs
scale_out: true
clients: 8
namenode_deployments: [5, 10, 20]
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
