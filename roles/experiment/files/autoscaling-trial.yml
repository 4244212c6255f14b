---
# Throughput and latency by the limit on the NameNodes of a deployment, for lambdafs_size=trial
paper_figure: 14
systems: lambdafs
scale_out: true
clients: 2
axis:
  eks_openwhisk_namenode_limit: [1, 2]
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
