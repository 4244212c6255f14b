---
# The Spotify workload, for lambdafs_size=trial
paper_figure: 8
systems: [lambdafs, hopsfs, hopsfs_cache]
clients: 2
repetitions: 3
warmups: 0
hopsfs_namenodes: 1
operations:
  random_workload:
    heap_gib: 1
    workload_threads: 16
    workload_pareto_location: 500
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
