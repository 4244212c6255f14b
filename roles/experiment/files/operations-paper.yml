---
# Each operation alone, for lambdafs_size=paper
paper_figure: 11
systems: [lambdafs, hopsfs, hopsfs_cache]
scale_out: true
clients: 7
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
  stat:
  list_dirs:
  mkdir:
    operations: 512
    spread: different # a parent for each thread; one deployment would serve a shared parent
prepare:
  threads: 64
  operations: 64
