---
# Location and environment of the utility
benchmark_system: "{{ driver_vm_system }}"
benchmark_dir: "{{ driver_vm_benchmark_dir }}"
benchmark_jar: target/HopsFSBenchmark-1.0-jar-with-dependencies.jar
benchmark_hadoop_home: "{{ driver_vm_hadoop_home }}"
benchmark_conf_dir: "{{ driver_vm_conf_dir }}"
benchmark_java_home: "{{ driver_vm_java_home }}"
benchmark_environment: {}
benchmark_heap_gib: 2
benchmark_java_options: []

# config.yaml
benchmark_followers: "{{ groups['client_' ~ benchmark_system] | default([]) | sort }}"
benchmark_port: 8000
benchmark_commander_executes: true
benchmark_namenode_port: 8020

# workload.yaml, the Spotify workload
benchmark_workload_threads: 4
benchmark_workload_warmup_files: 128
benchmark_workload_warmup_wait_ms: 10000
benchmark_workload_duration_ms: 60000
benchmark_workload_rate_interval: 15
benchmark_workload_rate_skipped: 0
benchmark_workload_distribution: PARETO
benchmark_workload_pareto_alpha: 2
benchmark_workload_pareto_location: 10000
benchmark_workload_percentages:
  create: 1.09
  rename: 0.55
  delete: 0.34
  mkdir: 0.02
  read: 71.84
  ls_dirs: 8.17
  ls_files: 0.68
  file_info: 13.54
  dir_info: 3.77
benchmark_workload_extra: {}

# Fault injection during that workload
benchmark_workload_kill_interval: 0
benchmark_openwhisk_ca: /etc/lambdafs/openwhisk.crt

# One run of a named benchmark
benchmark_name: ""
benchmark_threads: 8
benchmark_operations: 3072
benchmark_trials: 6
benchmark_warmup_trials: 1
benchmark_max_failed_percent: 1
benchmark_shuffle: true
benchmark_spread: random
benchmark_directories: [/benchmark]
benchmark_paths_file: ""
benchmark_subtree_root: /benchmark
benchmark_subtree_depth: 3
benchmark_subtree_width: 4
benchmark_timeout: 3600
benchmark_follower_timeout: 120
benchmark_results_dir: "{{ lambdafs_state_dir }}/benchmarks"
benchmark_labels: {}
benchmark_caveat: ""
