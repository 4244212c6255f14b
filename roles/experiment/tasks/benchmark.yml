---
- name: Print which run starts, and what is changed for it
  lambdafs.cluster._experiment_progress:
    folder: "{{ __experiment_folder }}"
    starts: "{{ __experiment_run }}"

- name: Discard what the previous run wrote
  ansible.builtin.import_tasks: workspace.yml
  vars:
    __experiment_workspace_state: reset

- name: Configure and restart the NameNodes, so that each repetition has its own
  ansible.builtin.include_tasks: "{{ __experiment_step }}_{{ __experiment_platform }}.yml"
  loop: >-
    {{ (['configure'] if __experiment_run.configures | default(false) else [])
       + (['restart'] if __experiment_run.starts_cold | default(false) else []) }}
  loop_control:
    loop_var: __experiment_step

# The NameNodes start before the load. Under load, the first deployments would use up a limit on the total, leaving others none
- name: Start one NameNode of each deployment
  ansible.builtin.include_role:
    name: lambdafs.cluster.file_system
    tasks_from: verify.yml
    apply:
      become: true
  vars:
    file_system_basic_test: never
    _file_system_deployments: "{{ __experiment_size.properties['serverless.deployments.max'] | default(0) }}"
  when: __experiment_run.starts_namenodes | default(false)

# The settings are stored as facts, because most tasks of a benchmark read them, and each read of hostvars is slow
- name: Determine the settings of the run
  ansible.builtin.set_fact:
    __experiment_settings: "{{ hostvars['localhost'].__experiment.defaults | combine(__experiment_run.settings) }}"
    __experiment_runs_dir: "{{ __experiment_folder }}/runs"
    __experiment_paths_file: "{{ __experiment_paths[__experiment_run.paths] if __experiment_run.paths else '' }}"
    __experiment_software: "{{ __experiment_deployed_software | combine(__experiment_variant.software) }}"
    __experiment_build: "{{ hostvars['localhost'].__experiment.definition.builds[__experiment_run.labels.build].parts }}"

- name: Run a benchmark
  vars:
    _benchmark_experiment:
      build: "{{ __experiment_build }}"
      client:
        checksum: "{{ __experiment_build.hadoop }}"
        program_checksum: "{{ __experiment_build.utility }}"
      namespace_inodes: "{{ __experiment_namespace.inodes }}"
      namenode_concurrency: "{{ __experiment_capacity.concurrency | default(none) }}"
      namenode_limits: "{{ (__experiment_capacity.queue.limits | default({})).values() | list }}"
      instance_types: "{{ hostvars['localhost']._preflight_account.instance_types | default({}) }}"
    benchmark_system: "{{ __experiment_platform }}"
    benchmark_hadoop_home: "{{ __experiment_software.hadoop_home }}"
    benchmark_dir: "{{ __experiment_software.benchmark_dir }}"
    benchmark_environment: "{{ _driver_vm_plan.environment | combine({'HADOOP_HOME': benchmark_hadoop_home}) }}"
    benchmark_followers: "{{ __experiment_followers }}"
    benchmark_results_dir: "{{ __experiment_runs_dir }}"
    benchmark_labels: "{{ __experiment_run.labels }}"
    benchmark_name: "{{ __experiment_run.benchmark }}"
    benchmark_paths_file: "{{ __experiment_paths_file }}"
    benchmark_heap_gib: "{{ __experiment_settings.heap_gib }}"
    benchmark_timeout: "{{ __experiment_settings.timeout }}"
    benchmark_threads: "{{ __experiment_settings.threads }}"
    benchmark_operations: "{{ __experiment_settings.operations }}"
    benchmark_trials: "{{ __experiment_settings.trials }}"
    benchmark_warmup_trials: "{{ __experiment_settings.warmup_trials }}"
    benchmark_max_failed_percent: "{{ __experiment_settings.max_failed_percent }}"
    benchmark_shuffle: "{{ __experiment_settings.shuffle }}"
    benchmark_spread: "{{ __experiment_settings.spread }}"
    benchmark_subtree_root: "{{ __experiment_settings.subtree_root }}"
    benchmark_subtree_depth: "{{ __experiment_settings.subtree_depth }}"
    benchmark_subtree_width: "{{ __experiment_settings.subtree_width }}"
    benchmark_workload_threads: "{{ __experiment_settings.workload_threads }}"
    benchmark_workload_warmup_files: "{{ __experiment_settings.workload_warmup_files }}"
    benchmark_workload_warmup_wait_ms: "{{ __experiment_settings.workload_warmup_wait_ms }}"
    benchmark_workload_duration_ms: "{{ __experiment_settings.workload_duration_ms }}"
    benchmark_workload_rate_interval: "{{ __experiment_settings.workload_rate_interval }}"
    benchmark_workload_rate_skipped: "{{ __experiment_settings.workload_rate_skipped }}"
    benchmark_workload_distribution: "{{ __experiment_settings.workload_distribution }}"
    benchmark_workload_pareto_alpha: "{{ __experiment_settings.workload_pareto_alpha }}"
    benchmark_workload_pareto_location: "{{ __experiment_settings.workload_pareto_location }}"
    benchmark_workload_percentages: "{{ __experiment_settings.workload_percentages }}"
    benchmark_workload_extra: >-
      {{ ({'base.dir': __experiment_namespace.unused_path} if __experiment_run.benchmark == 'random_workload' else {})
         | combine(__experiment_settings.workload_extra) }}
    benchmark_workload_kill_interval: "{{ __experiment_settings.workload_kill_interval }}"
  block:
    - name: Configure the benchmark utility
      ansible.builtin.include_role:
        name: lambdafs.cluster.benchmark
        tasks_from: configure.yml
        apply:
          become: true
    - name: Run the benchmark and fetch its results
      ansible.builtin.include_role:
        name: lambdafs.cluster.benchmark
        tasks_from: run.yml

- name: Report the valid run
  ansible.builtin.import_tasks: progress.yml
