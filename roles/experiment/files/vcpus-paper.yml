---
# Throughput and latency by the CPU of a λFS NameNode, for lambdafs_size=paper
systems: lambdafs
scale_out: true
clients: 8
axis:
  # Above 3100, a node holds fewer than five NameNodes, so their limits would change too
  eks_openwhisk_namenode_millicpus: [750, 1500, 2250, 3000]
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
