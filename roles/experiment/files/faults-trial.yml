---
# The Spotify workload with and without a NameNode killed every 30 seconds, for lambdafs_size=trial
paper_figure: 15
systems: lambdafs
clients: 2
axis:
  workload_kill_interval: [0, 30]
repetitions: 3
warmups: 0
operations:
  random_workload:
    heap_gib: 1
    workload_threads: 16
    workload_duration_ms: 120000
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
