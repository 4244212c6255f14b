---
__benchmark_units: {leader: lambdafs-benchmark-leader, follower: lambdafs-benchmark-follower}
__benchmark_class: com.gmail.benrcarver.distributed.InteractiveTest
__benchmark_address: "{{ private_ip_address | default(ansible_host) }}"
__benchmark_jar: "{{ benchmark_dir }}/{{ benchmark_jar }}"
__benchmark_installed: "{{ benchmark_jar | basename not in __benchmark_compared.differing | map('basename') }}"
__benchmark_paths_file: "{{ benchmark_paths_file | lambdafs.cluster._local_path }}"
# A leader with followers loads this key, and exits without it. On the user's own machines, the leader gets a private /home
__benchmark_loaded_key: /home/ubuntu/.ssh/id_rsa
__benchmark_has_private_home: >-
  {{ not __lambdafs_on_aws
     and __benchmark_loaded_key | lambdafs.cluster._can_replace_home(
       [benchmark_dir, benchmark_hadoop_home, benchmark_conf_dir, benchmark_java_home]
       + (benchmark_environment.values() | map('string') | join(':')).split(':')) }}
__benchmark_key: >-
  {{ benchmark_dir ~ '/output/.leader_key' if __benchmark_has_private_home else __lambdafs_ssh_home ~ '/.ssh/id_rsa' }}
# The unit properties for that private /home. PrivateUsers creates a user namespace, so that the mount works in a container
__benchmark_private_home:
  PrivateUsers: "yes"
  TemporaryFileSystem: /home
  BindReadOnlyPaths: "{{ __benchmark_key }}:{{ __benchmark_loaded_key }}"
# The NameNode in the endpoint of HopsFS's clients. λFS's clients ignore their endpoint's address
__benchmark_namenode: >-
  {{ __lambdafs_scaled.namenode_hopsfs | sort | map('extract', hostvars, 'private_ip_address')
     | first | default(__benchmark_address) }}
__benchmark_config:
  system: "{{ benchmark_system }}"
  endpoint: >-
    {{ 'hdfs://' ~ __benchmark_address ~ ':9000/' if benchmark_system == 'lambdafs'
       else 'hdfs://' ~ __benchmark_namenode ~ ':' ~ benchmark_namenode_port ~ '/' }}
  hdfs_site: "{{ benchmark_conf_dir }}/hdfs-site.xml"
  commander_executes: "{{ benchmark_commander_executes | bool }}"
  followers: "{{ benchmark_followers | map('extract', hostvars, 'private_ip_address') }}"
  user: "{{ lambdafs_ssh_user }}"

# λFS's random workload writes to the utility's own directory.
# The files have no templates, because that lookup copies all variables, and every run compares them
__benchmark_setup:
  - path: "{{ benchmark_dir }}/output"
    <<: &directory
      state: directory
      mode: "0755"
      <<: &owner
        owner: "{{ lambdafs_ssh_user }}"
        group: "{{ __lambdafs_ssh_group }}"
  - {path: "{{ benchmark_dir }}", <<: *directory}
  - {path: "{{ benchmark_dir }}/random_workload_data", <<: *directory}
  - {path: "{{ benchmark_dir }}/latencies", <<: *directory}
  - path: "{{ benchmark_dir }}/config.yaml"
    content: |-
      # Written by Ansible, role benchmark
      {{ __benchmark_config | lambdafs.cluster.benchmark_config | to_nice_yaml(indent=2, sort_keys=false) }}
    mode: "0644"
    <<: *owner
  - path: "{{ benchmark_dir }}/workload.yaml"
    content: "# Written by Ansible, role benchmark. The utility reads it as Java properties\n\
      {{ (__benchmark_settings | lambdafs.cluster.benchmark_workload).items() | map('join', ': ') | join('\n') }}\n"
    mode: "0644"
    <<: *owner

# The settings under the names that the filters expect
__benchmark_settings:
  threads: "{{ benchmark_threads }}"
  operations: "{{ benchmark_operations }}"
  trials: "{{ benchmark_trials }}"
  warmup_trials: "{{ benchmark_warmup_trials }}"
  max_failed_percent: "{{ benchmark_max_failed_percent }}"
  shuffle: "{{ benchmark_shuffle | bool }}"
  spread: "{{ benchmark_spread }}"
  directories: "{{ benchmark_directories }}"
  paths_file: "{{ __benchmark_run_dir ~ '/paths.txt' if benchmark_paths_file else '' }}"
  subtree_root: "{{ benchmark_subtree_root }}"
  subtree_depth: "{{ benchmark_subtree_depth }}"
  subtree_width: "{{ benchmark_subtree_width }}"
  heap_gib: "{{ benchmark_heap_gib }}"
  timeout: "{{ benchmark_timeout }}"
  workload_threads: "{{ benchmark_workload_threads }}"
  workload_warmup_files: "{{ benchmark_workload_warmup_files }}"
  workload_warmup_wait_ms: "{{ benchmark_workload_warmup_wait_ms }}"
  workload_duration_ms: "{{ benchmark_workload_duration_ms }}"
  workload_rate_interval: "{{ benchmark_workload_rate_interval }}"
  workload_rate_skipped: "{{ benchmark_workload_rate_skipped }}"
  workload_distribution: "{{ benchmark_workload_distribution }}"
  workload_pareto_alpha: "{{ benchmark_workload_pareto_alpha }}"
  workload_pareto_location: "{{ benchmark_workload_pareto_location }}"
  workload_percentages: "{{ benchmark_workload_percentages }}"
  workload_extra: "{{ benchmark_workload_extra }}"
  workload_kill_interval: "{{ benchmark_workload_kill_interval }}"

_benchmark_client: "{{ __benchmark_builds.results[0] }}"

# One run: its directories and programs
__benchmark_run_dir: /var/tmp/lambdafs-benchmark
__benchmark_hosts: "{{ [inventory_hostname] + benchmark_followers }}"
__benchmark_part: "{{ 'leader' if item == inventory_hostname else 'follower' }}"
# Not with `default`, which would also hide an error in the value
__benchmark_expected_client: "{{ _benchmark_experiment.client if 'client' in _benchmark_experiment | default({}) else {} }}"
__benchmark_run_files:
  leader:
    benchmark_leader.py: "{{ lookup('ansible.builtin.file', 'benchmark_leader.py', rstrip=false) }}"
    benchmark_namenodes.py: "{{ lookup('ansible.builtin.file', 'benchmark_namenodes.py', rstrip=false) }}"
    plan.json: "{{ __benchmark_plan | to_nice_json }}\n"
  follower: {}
# Below benchmark_dir: the directories to create, which configure.yml does for the leader, and those to fetch
__benchmark_directories: {leader: [], follower: [output, random_workload_follower_data, .]}
__benchmark_outputs: {leader: [output, random_workload_data], follower: []}
__benchmark_results: "{{ benchmark_results_dir | lambdafs.cluster._local_path }}/{{ __benchmark_begin }}-{{ benchmark_name }}"
# The results that an AWX job keeps on the driver, and their path there, which mirrors the state directory
__benchmark_to_keep: "{{ _benchmark_to_keep | default(__benchmark_results) }}"
__benchmark_kept_dir: "{{ __lambdafs_ssh_home }}/lambdafs-results"
__benchmark_kept: "{{ __benchmark_kept_dir }}/{{ __benchmark_to_keep | relpath(__lambdafs_state_dir) | replace('../', '') }}"
__benchmark_keeper: "{{ _benchmark_keeper | default(inventory_hostname) }}"
__benchmark_location: "{{ __benchmark_keeper ~ ':' ~ __benchmark_kept if awx_job_id is defined else __benchmark_results }}"
# The utility has buffers of 1 GB: one of the leader's own, two for each follower there, and three in a follower
__benchmark_heap: >-
  {{ benchmark_heap_gib | int + (1 + 2 * benchmark_followers | length if benchmark_followers else 0) }}
__benchmark_follower_heap: "{{ benchmark_heap_gib | int + 3 }}"
__benchmark_java:
  - "{{ benchmark_java_home }}/bin/java"
  - "-Xms{{ __benchmark_heap }}g"
  - "-Xmx{{ __benchmark_heap }}g"
  - "-Dlog4j.configuration=file:{{ benchmark_dir }}/src/main/resources/log4j.properties"
__benchmark_class_path: >-
  {{ [__benchmark_inspected.results[0].class_path | join(':'),
      '.', benchmark_jar, benchmark_hadoop_home ~ '/share/hadoop/hdfs/lib/*',
      benchmark_hadoop_home ~ '/share/hadoop/common/lib/*', benchmark_conf_dir,
      benchmark_environment.HADOOP_CLASSPATH | default('')] | select | join(':') }}
__benchmark_program: >-
  {{ __benchmark_java + benchmark_java_options
     + ['-cp', __benchmark_class_path, __benchmark_class,
        '-l', __benchmark_address, '-p', benchmark_port | string] }}
__benchmark_environment: >-
  {{ {'JAVA_HOME': benchmark_java_home, 'HADOOP_HOME': benchmark_hadoop_home,
      'HADOOP_CONF_DIR': benchmark_conf_dir} | combine(benchmark_environment) }}
__benchmark_servers:
  system: "{{ benchmark_system }}"
  conf_dir: "{{ benchmark_conf_dir }}"
  login_ca: "{{ file_system_sql_ca | default('', true) }}"
# Followers are started by the playbook, so -m keeps the leader from doing it: it would kill every Java process on them.
# Without -f 0, HopsFS's branch would still try to log in to each, always on port 22
__benchmark_leader_argv: >-
  {{ __benchmark_program + ['-y', benchmark_dir ~ '/config.yaml']
     + (['-f', '0', '-m'] if benchmark_followers else ['-n']) }}
__benchmark_plan: >-
  {{ __benchmark_run.menu
     | combine({'argv': __benchmark_leader_argv, 'directory': benchmark_dir, 'port': benchmark_port | int,
                'hdfs_site': benchmark_conf_dir ~ '/hdfs-site.xml', 'ca_file': benchmark_openwhisk_ca,
                'followers': benchmark_followers | length, 'follower_seconds': benchmark_follower_timeout | int}) }}
__benchmark_periods: "{{ __benchmark_collected.results[0].outcome.periods | default([]) }}"
__benchmark_uses_openwhisk: "{{ benchmark_system == 'lambdafs' and lambdafs_eks | bool }}"
__benchmark_node_groups:
  core: {count: "{{ lambdafs_eks_core_count | int }}", instance_type: "{{ lambdafs_eks_core_instance_type }}"}
  invoker: {count: "{{ lambdafs_eks_invoker_count | int }}", instance_type: "{{ lambdafs_eks_invoker_instance_type }}"}
__benchmark_cpu_tiers:
  clients: "{{ __benchmark_hosts }}"
  namenodes: "{{ __benchmark_tiers.namenode_hopsfs if benchmark_system == 'hopsfs' else [] }}"
  ndb: "{{ __benchmark_tiers.ndb_datanode }}"
  zookeeper: "{{ __benchmark_tiers.zookeeper if benchmark_system == 'lambdafs' else [] }}"
__benchmark_sampled_hosts: >-
  {{ [__benchmark_cpu_tiers.values() | list, __benchmark_tiers.ndb_mgmd, __benchmark_tiers.ndb_sql] | flatten | unique
     if __benchmark_run.is_measured else [] }}
__benchmark_tiers:
  zookeeper: "{{ groups['zookeeper'] | default([]) }}"
  ndb_mgmd: "{{ groups['ndb_mgmd'] | default([]) }}"
  ndb_datanode: "{{ groups['ndb_datanode'] | default([]) }}"
  ndb_sql: "{{ groups['ndb_sql'] | default([]) }}"
  driver_lambdafs: "{{ groups['driver_lambdafs'] | default([]) }}"
  driver_hopsfs: "{{ groups['driver_hopsfs'] | default([]) }}"
  client_lambdafs: "{{ __lambdafs_scaled.client_lambdafs }}"
  client_hopsfs: "{{ __lambdafs_scaled.client_hopsfs }}"
  namenode_hopsfs: "{{ __lambdafs_scaled.namenode_hopsfs }}"
