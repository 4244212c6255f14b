---
argument_specs:
  main:
    version_added: 0.1.0
    short_description: Benchmark utility of λFS and HopsFS
    description:
      - Writes the utility's settings on a driver; the entry point C(run) runs one benchmark and fetches its results.
    author:
      - lambdafs.cluster developers (@lambdafs)
    options:
      benchmark_system:
        type: str
        default: '{{ driver_vm_system }}'
        description:
          - File system that is measured. In C(playbooks/benchmark.yml) it has to be given on the command line, where
            it is not λFS.
      benchmark_dir:
        type: path
        default: '{{ driver_vm_benchmark_dir }}'
        description:
          - Directory of the utility on the VMs. The login user becomes its owner, because the utility writes to it.
      benchmark_jar:
        type: str
        default: target/HopsFSBenchmark-1.0-jar-with-dependencies.jar
        description:
          - Its jar, relative to O(benchmark_dir).
      benchmark_hadoop_home:
        type: path
        default: '{{ driver_vm_hadoop_home }}'
        description:
          - Directory of the Hadoop distribution, whose libraries the utility uses.
      benchmark_conf_dir:
        type: path
        default: '{{ driver_vm_conf_dir }}'
        description:
          - Directory of C(hdfs-site.xml).
      benchmark_java_home:
        type: path
        default: '{{ driver_vm_java_home }}'
        description:
          - Directory of Java.
      benchmark_environment:
        type: dict
        default: {}
        description:
          - Additional environment variables of leader and followers, such as C(LD_LIBRARY_PATH).
      benchmark_heap_gib:
        type: int
        default: 2
        description:
          - Java heap of the leader and of each follower, in GiB, for the benchmark itself. The role adds the memory of
            their connections, see its README.
      benchmark_java_options:
        type: list
        elements: str
        default: []
        description:
          - Additional Java options.
      benchmark_followers:
        type: list
        elements: str
        default: '{{ groups[''client_'' ~ benchmark_system] | default([]) | sort }}'
        description:
          - Inventory names of the VMs that generate load in addition to the driver.
      benchmark_port:
        type: int
        default: 8000
        description:
          - TCP port that the leader listens on for followers; the UDP port is the next one.
      benchmark_commander_executes:
        type: bool
        default: true
        description:
          - Whether the driver sends operations, too; λFS only.
      benchmark_namenode_port:
        type: int
        default: 8020
        description:
          - RPC port of HopsFS's NameNodes.
      benchmark_workload_threads:
        type: int
        default: 4
        description:
          - Clients on each VM.
      benchmark_workload_warmup_files:
        type: int
        default: 128
        description:
          - Files that each client creates before the measurement.
      benchmark_workload_warmup_wait_ms:
        type: int
        default: 10000
        description:
          - Has no effect. It is written to C(workload.yaml), but neither branch of upstream's utility uses it.
      benchmark_workload_duration_ms:
        type: int
        default: 60000
        description:
          - Length of the measurement, in milliseconds.
      benchmark_workload_rate_interval:
        type: int
        default: 15
        description:
          - Seconds after which the rate of operations is drawn again.
      benchmark_workload_rate_skipped:
        type: int
        default: 0
        description:
          - Number of rates that are drawn and discarded before the first interval.
      benchmark_workload_distribution:
        type: str
        choices: [UNIFORM, PARETO, POISSON, ZIPF]
        default: PARETO
        description:
          - Distribution that the rate is drawn from.
          - The utility implements only V(PARETO) and V(POISSON). With the other two, it runs unthrottled and logs no timeline.
      benchmark_workload_pareto_alpha:
        type: float
        default: 2
        description:
          - Shape of the Pareto distribution.
      benchmark_workload_pareto_location:
        type: float
        default: 10000
        description:
          - Minimum of the Pareto distribution, operations per second of all clients.
      benchmark_workload_percentages:
        type: dict
        default:
          create: 1.09
          rename: 0.55
          delete: 0.34
          mkdir: 0.02
          read: 71.84
          ls_dirs: 8.17
          ls_files: 0.68
          file_info: 13.54
          dir_info: 3.77
        description:
          - Share of each operation in percent, with two decimals at most. They add up to 100.
      benchmark_workload_extra:
        type: dict
        default: {}
        description:
          - Additional properties of C(workload.yaml), in the utility's names.
      benchmark_workload_kill_interval:
        type: int
        default: 0
        description:
          - Seconds between kills of a λFS NameNode during the Spotify workload; V(0) kills none.
      benchmark_openwhisk_ca:
        type: path
        default: /etc/lambdafs/openwhisk.crt
        description:
          - Certificate on the driver that OpenWhisk's API is verified with when NameNodes are killed.
      benchmark_name:
        type: str
        default: ''
        description:
          - 'Benchmark to run with C(playbooks/benchmark.yml): V(write), V(reads_v2), V(file_stat), V(list_dirs),
            V(stat), V(mkdir), V(random_workload), V(prewarm), V(create_subtree) or V(write_files_to_dirs).'
      benchmark_threads:
        type: int
        default: 8
        description:
          - Clients on each VM; for V(prewarm), of each deployment.
      benchmark_operations:
        type: int
        default: 3072
        description:
          - Operations of each client; for V(write_files_to_dirs), files in each directory.
      benchmark_trials:
        type: int
        default: 6
        description:
          - How often the measurement is repeated.
      benchmark_warmup_trials:
        type: int
        default: 1
        description:
          - Unmeasured trials that run first in the same Java processes, so that the measured ones reuse their connections.
          - Applies to the benchmarks that use O(benchmark_trials).
      benchmark_max_failed_percent:
        type: float
        default: 1
        description:
          - Percentage of failed operations above which a run fails and has no result.
      benchmark_shuffle:
        type: bool
        default: true
        description:
          - Whether the paths are shuffled before they are used.
      benchmark_spread:
        type: str
        choices: [same, different, random]
        default: random
        description:
          - Which directories the clients write to, all the same, each a different one, or random ones.
      benchmark_directories:
        type: list
        elements: str
        default: [/benchmark]
        description:
          - Directories of the file system that are written to.
      benchmark_paths_file:
        type: str
        default: ''
        description:
          - File on the control node with one path of the file system a line. The read benchmarks read these paths;
            in the write benchmarks they replace O(benchmark_directories).
          - A relative path starts at the working directory.
      benchmark_subtree_root:
        type: str
        default: /benchmark
        description:
          - Directory that V(create_subtree) creates directories in.
      benchmark_subtree_depth:
        type: int
        default: 3
        description:
          - Depth of that tree.
      benchmark_subtree_width:
        type: int
        default: 4
        description:
          - Directories in each directory of that tree.
      benchmark_timeout:
        type: int
        default: 3600
        description:
          - Seconds after which a benchmark is stopped.
      benchmark_follower_timeout:
        type: int
        default: 120
        description:
          - Seconds for the leader to show its menu, and again for all followers to connect.
      benchmark_results_dir:
        type: path
        default: '{{ lambdafs_state_dir }}/benchmarks'
        description:
          - Directory on the control node that holds a subdirectory for each run.
      benchmark_caveat:
        type: str
        default: ''
        description:
          - A few words on why the results are not representative, such as V(shared hardware). The manifest records them, and
            figures show them in the title. With the word V(emulated) or V(fake), the title is a red warning.
      benchmark_labels:
        type: dict
        default: {}
        description:
          - Labels that the manifest records, such as the experiment that the run belongs to.
