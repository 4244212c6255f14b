---
# Runs on the leader, the driver; followers are reached from here. An experiment repeats these tasks for every run, and
# each costs a fork even if it is skipped, so a further check belongs in one of the modules
- name: Check the settings and plan the run
  lambdafs.cluster._benchmark_plan:
    name: "{{ benchmark_name | lambdafs.cluster._or_empty }}"
    system: "{{ benchmark_system }}"
    settings: "{{ __benchmark_settings }}"
    paths_file: "{{ __benchmark_paths_file }}"
    results_dir: "{{ benchmark_results_dir | lambdafs.cluster._local_path }}"
    # Of a role that this playbook does not run, only the user's variables are defined
    recorded: >-
      ^(lambdafs|benchmark|driver_vm|zookeeper|ndb_common|ndb_mgmd|ndb_datanode|ndb_sql|aws_eks|eks_openwhisk|file_system|hopsfs_namenode)_
  register: __benchmark_run

- name: Inspect the disks, the software and the benchmark units of every VM
  lambdafs.cluster._benchmark_host_info:
    jar: "{{ __benchmark_jar }}"
    hadoop_home: "{{ benchmark_hadoop_home }}"
    java_home: "{{ benchmark_java_home }}"
    units: "{{ __benchmark_units.values() | list }}"
    environment: "{{ __benchmark_environment if __benchmark_part == 'leader' else {} }}"
    servers: "{{ __benchmark_servers if __benchmark_part == 'leader' else {} }}"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  become: true
  ignore_unreachable: true
  register: __benchmark_inspected

- name: Check that every VM is reachable and idle, and runs the expected client
  ansible.builtin.assert:
    that: __benchmark_host_problems | length == 0
    fail_msg: "{{ __benchmark_host_problems | join('; ') }}"
    success_msg: >-
      {{ benchmark_name }} ({{ __benchmark_run.menu.number }} in the utility's menu) on {{ benchmark_system }}, leader
      {{ inventory_hostname }}, {{ benchmark_followers | length }} followers, at most {{ benchmark_timeout }} s
    quiet: "{{ _benchmark_experiment is defined }}" # an experiment reports its runs itself
  vars:
    __benchmark_host_problems: >-
      {{ __benchmark_inspected.results
         | lambdafs.cluster._benchmark_host_problems(__benchmark_jar, __benchmark_expected_client, __lambdafs_on_aws) }}

- name: End the role in check mode
  ansible.builtin.meta: end_role
  when: ansible_check_mode

- name: Record the start time
  ansible.builtin.set_fact:
    __benchmark_begin: "{{ now(utc=true, fmt='%Y-%m-%dT%H%M%SZ') }}"
    # A run that fails before it registers these must not report those of the previous one
    __benchmark_before: {}
    __benchmark_end: {}

# Outside the block, which would fetch the previous run's outcome after a failure
- name: Replace the run directory on every VM
  lambdafs.cluster._benchmark_prepare:
    path: "{{ __benchmark_run_dir }}"
    owner: "{{ lambdafs_ssh_user }}"
    group: "{{ __lambdafs_ssh_group }}"
    files: "{{ __benchmark_run_files[__benchmark_part] }}"
    uploads: "{{ {'paths.txt': __benchmark_paths_file} if benchmark_paths_file else {} }}"
    utility: "{{ benchmark_dir }}"
    directories: "{{ __benchmark_directories[__benchmark_part] }}"
    outputs: "{{ __benchmark_outputs[__benchmark_part] }}"
  vars: &retries
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_prepared

- name: Run the benchmark and always fetch its output
  vars: *retries
  block:
    - name: Run the benchmark
      ansible.builtin.import_tasks: load.yml
  always:
    - name: Store the results
      ansible.builtin.import_tasks: store.yml

- name: Check that the benchmark has a valid result
  ansible.builtin.assert:
    that: __benchmark_outcome.phase == 'ended' and __benchmark_outcome.problems | length == 0
    fail_msg: >-
      {{ __benchmark_outcome
         | lambdafs.cluster._benchmark_failure(benchmark_name | lambdafs.cluster._or_empty, __benchmark_location) }}
    success_msg: >-
      {{ benchmark_name }} has finished, with the metadata cache
      {{ __benchmark_outcome.namenode_cache | ternary('on', 'off', 'unknown') }}; its results are in {{ __benchmark_location }}
    quiet: "{{ _benchmark_experiment is defined }}"
