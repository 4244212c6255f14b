---
# The Spotify workload, for lambdafs_size=paper
paper_figure: 8
systems: [lambdafs, hopsfs, hopsfs_cache]
clients: 7
repetitions: 3
warmups: 0
# With as many processors as λFS's NameNodes have on 8 invoker nodes
hopsfs_namenodes: 8
operations:
  random_workload:
    heap_gib: 32
    workload_threads: 128
    workload_duration_ms: 300000
    workload_pareto_location: 25000
    # The paper's table 2
    workload_percentages:
      create: 2.7
      rename: 1.3
      delete: 0.75
      mkdir: 0.02
      read: 69.22
      ls_dirs: 8.32
      ls_files: 0.69
      file_info: 13.3
      dir_info: 3.7
