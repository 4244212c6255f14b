---
# Throughput and latency by the limit on the NameNodes of a deployment, for lambdafs_size=paper
paper_figure: 14
systems: lambdafs
clients: 8
axis:
  eks_openwhisk_namenode_limit: [1, 2]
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
