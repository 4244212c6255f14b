---
# Each operation alone, for lambdafs_size=trial
paper_figure: 11
systems: [lambdafs, hopsfs, hopsfs_cache]
clients: 2
repetitions: 3
warmups: 0
hopsfs_namenodes: 1
settings:
  threads: 16
  operations: 512
  trials: 3
  heap_gib: 1
operations:
  reads_v2:
  write:
  stat:
  list_dirs:
  mkdir:
    spread: different # a parent for each thread; one deployment would serve a shared parent
