---
# Throughput and latency by the limit on λFS's NameNodes, for lambdafs_size=trial
paper_figure: 14
systems: lambdafs
clients: 2
axis:
  eks_openwhisk_concurrent_invocations: [4, 5]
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
