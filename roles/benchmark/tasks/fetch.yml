---
- name: Create the results directory
  ansible.builtin.file:
    path: "{{ __benchmark_results }}"
    state: directory
    mode: "0755"
  connection: local
  delegate_to: localhost

- name: Read the outcome
  ansible.builtin.slurp:
    src: "{{ __benchmark_run_dir }}/outcome.json"
  register: __benchmark_outcome_file
  no_log: true # the outcome's problems quote the leader's output
  failed_when: false # the file is missing if the leader was not started, which the manifest reports

- name: List the results
  ansible.builtin.find:
    paths: ["{{ benchmark_dir }}/output", "{{ benchmark_dir }}/random_workload_data"]
    recurse: true
  register: __benchmark_after

- name: Fetch the leader's results
  ansible.builtin.fetch:
    src: "{{ item }}"
    dest: "{{ __benchmark_results }}/{{ item | relpath(benchmark_dir) }}"
    flat: true
  loop: "{{ __benchmark_files }}"

- name: Fetch the leader's output
  ansible.builtin.fetch:
    src: "{{ __benchmark_run_dir }}/leader.log"
    dest: "{{ __benchmark_results }}/leader.log"
    flat: true
    fail_on_missing: false

- name: Fetch the followers' output
  ansible.builtin.fetch:
    src: "{{ __benchmark_run_dir }}/follower.log"
    dest: "{{ __benchmark_results }}/follower-{{ item }}.log"
    flat: true
    fail_on_missing: false
  loop: "{{ benchmark_followers | difference(__benchmark_lost) }}"
  delegate_to: "{{ item }}"

- name: Remove the secrets from the output
  lambdafs.cluster._redact_logs:
    path: "{{ __benchmark_results }}"
    state_dir: "{{ __lambdafs_state_dir }}"

- name: Check that the logs show a complete run
  lambdafs.cluster._benchmark_log_info:
    path: "{{ __benchmark_results }}"
    warmup_trials: "{{ __benchmark_plan.warmup_trials }}"
    max_failed_percent: "{{ benchmark_max_failed_percent }}"
    manifest:
      outcome: "{{ __benchmark_leader_outcome }}"
      <<: &inputs
        plan: "{{ __benchmark_plan | combine({'argv': lookup('lambdafs.cluster._redacted', value=__benchmark_leader_argv)}) }}"
        config: "{{ __benchmark_config | lambdafs.cluster.benchmark_config }}"
        workload: >-
          {{ __benchmark_settings | lambdafs.cluster.benchmark_workload if benchmark_name == 'random_workload' else {} }}
  register: __benchmark_logs

- name: Read the queue's counters after the load
  lambdafs.cluster._openwhisk_queue_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    timeout: 30
  register: __benchmark_queue_after
  failed_when: false # the run is then invalid, but its manifest is still written
  connection: local
  delegate_to: localhost
  become: false
  when: benchmark_system == 'lambdafs' and lambdafs_eks | bool and __benchmark_plan.done | length > 0

- name: Finish recording the CPU use
  ansible.builtin.include_tasks: cpu.yml
  vars:
    __benchmark_cpu_state: stopped
    __benchmark_periods: "{{ __benchmark_leader_outcome.periods | default([]) }}"
  when: __benchmark_plan.done | length > 0

- name: Read the cache setting of λFS's NameNodes, and find their pods that stayed pending
  lambdafs.cluster._openwhisk_namenodes_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    since: "{{ (__benchmark_begin | to_datetime('%Y-%m-%dT%H%M%S%z')).timestamp() }}"
    timeout: 30
  register: __benchmark_pods
  failed_when: false # the run is then invalid, but its manifest is still written
  connection: local
  delegate_to: localhost
  become: false
  when: benchmark_system == 'lambdafs' and lambdafs_eks | bool and __benchmark_plan.done | length > 0

- name: Write the manifest
  ansible.builtin.copy:
    content: |
      {{ __benchmark_facts | combine(__benchmark_cpu_facts if __benchmark_plan.done else {'cpu_percent': {}})
         | lambdafs.cluster.benchmark_manifest(hostvars) | to_nice_json }}
    dest: "{{ __benchmark_results }}/manifest.json"
    mode: "0644"
  connection: local
  delegate_to: localhost
  vars:
    __benchmark_facts:
      benchmark: "{{ benchmark_name | lambdafs.cluster._or_empty }}"
      labels: "{{ benchmark_labels }}"
      system: "{{ benchmark_system }}"
      namenode_cache: "{{ __benchmark_cache }}"
      caveat: "{{ benchmark_caveat | lambdafs.cluster._or_empty }}"
      cluster: "{{ lambdafs_cluster_name }}"
      region: "{{ lambdafs_region }}"
      outcome: "{{ __benchmark_outcome }}"
      unit: "{{ (__benchmark_end | default({})).unit | default({}) }}"
      <<: *inputs
      versions:
        collection: "{{ lookup('community.general.collection_version', 'lambdafs.cluster') }}"
        ansible: "{{ ansible_version.full }}"
        java: "{{ __benchmark_java_versions.results | map(attribute='stderr_lines') | map('first') | unique }}"
        hadoop: "{{ __benchmark_hadoop_version.stdout.splitlines() }}"
        hadoop_archive_checksum: "{{ _driver_vm_plan.software.hadoop.checksum | default('') }}"
      client:
        hadoop_checksum: "{{ __benchmark_builds.results[0].checksum }}"
        utility_checksum: "{{ __benchmark_builds.results[0].program_checksum }}"
        classes: "{{ __benchmark_builds.results[0].classes }}"
      vms: >-
        {{ dict(__benchmark_hosts | zip(__benchmark_vms.results | map(attribute='ansible_facts')
                                        | community.general.keep_keys(target=__benchmark_vm_facts))) }}
      tiers: "{{ __benchmark_tiers }}"
      node_groups: "{{ __benchmark_node_groups if lambdafs_eks | bool else {} }}"
      instances: "{{ __benchmark_running_instances.instances | default([]) }}"
      experiment: "{{ _benchmark_experiment | default({}) }}"
      settings: "{{ __benchmark_recorded }}"

- name: Fetch the NameNodes' logs
  ansible.builtin.import_tasks: namenode_logs.yml

- name: Remove the run directory
  lambdafs.cluster._benchmark_cleanup:
    path: "{{ __benchmark_run_dir }}"
  loop: "{{ __benchmark_hosts | difference(__benchmark_lost) }}"
  delegate_to: "{{ item }}"
  become: true
