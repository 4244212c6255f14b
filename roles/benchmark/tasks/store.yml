---
# Also runs after a failure
- name: Stop the leader and the followers, fetch their output, and remove the run directory
  lambdafs.cluster._benchmark_collect:
    unit: "{{ __benchmark_units[__benchmark_part] }}"
    path: "{{ __benchmark_run_dir }}"
    files: >-
      {{ {'leader.log': 'leader.log', 'outcome.json': 'outcome.json'} if __benchmark_part == 'leader'
         else {'follower-' ~ item ~ '.log': 'follower.log'} }}
    utility: "{{ benchmark_dir }}"
    outputs: "{{ __benchmark_outputs[__benchmark_part] }}"
    earlier: "{{ __benchmark_prepared.results[0].earlier if __benchmark_part == 'leader' else [] }}"
    dest: "{{ __benchmark_results }}"
    state_dir: "{{ __lambdafs_state_dir }}"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_collected
  ignore_unreachable: true # the other VMs still have to stop, and have output

- name: Stop the CPU samplers
  lambdafs.cluster._benchmark_cpu:
    state: stopped
    periods: "{{ __benchmark_periods }}"
    # An experiment's pause lasts until its next run, so that all have the same Java
    pause_seconds: "{{ 1200 if _benchmark_experiment is defined else 0 }}"
  vars:
    ansible_ssh_retries: 0
  loop: "{{ __benchmark_sampled_hosts }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_samples
  failed_when: false # a measurement is valid without its CPU use, which then stays empty
  ignore_unreachable: true

- name: Check that the results were fetched from the leader
  ansible.builtin.assert:
    that: __benchmark_collected.results[0] is reachable
    fail_msg: >-
      {{ inventory_hostname }} cannot be reached over SSH, expected to fetch the results from it. Its benchmark may run
      for {{ benchmark_timeout }} s, and logs to {{ __benchmark_run_dir }}/leader.log, which the next benchmark deletes.
      When the VM answers, copy that file if you need it, and run again
    quiet: true

- name: Read the queue's counters, and the CPU time, the pending pods and the logs of λFS's NameNodes
  lambdafs.cluster._openwhisk_benchmark:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    queries: >-
      {{ (['queue', 'cpu', 'pods', 'created'] if __benchmark_run.is_measured else [])
         + (['logs'] if eks_openwhisk_kept_logs_mb | default(1) | int > 0 else []) }}
    since: "{{ __benchmark_begin }}"
    after: "{{ __benchmark_periods | flatten | last | default(0) }}"
    path: "{{ __benchmark_results }}"
    timeout: 30
  register: __benchmark_after
  failed_when: false # a measurement is then invalid, but its manifest is still written
  connection: local
  delegate_to: localhost
  become: false
  when: __benchmark_uses_openwhisk

# Their unit hides the database password
- name: Read the logs of HopsFS's NameNodes
  ansible.builtin.command:
    cmd: journalctl --unit=hopsfs-namenode --quiet --utc --output=short-iso-precise --lines=20000 --reverse
  loop: "{{ __benchmark_cpu_tiers.namenodes }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_journals
  no_log: true # Java prints the options in JAVA_TOOL_OPTIONS
  changed_when: false
  failed_when: false # a measurement is valid without these logs, so the next task only reports it
  ignore_unreachable: true

- name: Check the logs and write the manifest
  lambdafs.cluster._benchmark_record:
    path: "{{ __benchmark_results }}"
    state_dir: "{{ __lambdafs_state_dir }}"
    max_failed_percent: "{{ benchmark_max_failed_percent }}"
    cpu_tiers: "{{ __benchmark_cpu_tiers }}"
    evidence:
      hosts: "{{ __benchmark_inspected.results }}"
      collected: "{{ __benchmark_collected.results }}"
      samples: "{{ __benchmark_samples.results }}"
      before: "{{ __benchmark_before }}"
      after: "{{ __benchmark_after }}"
      journals: "{{ __benchmark_journals.results }}"
      begin: "{{ __benchmark_begin }}"
    facts:
      benchmark: "{{ benchmark_name | lambdafs.cluster._or_empty }}"
      labels: "{{ benchmark_labels }}"
      system: "{{ benchmark_system }}"
      caveat: "{{ benchmark_caveat | lambdafs.cluster._or_empty }}"
      cluster: "{{ lambdafs_cluster_name }}"
      region: "{{ lambdafs_region }}"
      unit: "{{ __benchmark_end.unit | default({}) }}"
      plan: "{{ __benchmark_plan }}"
      config: "{{ __benchmark_config | lambdafs.cluster.benchmark_config }}"
      workload: "{{ __benchmark_run.workload }}"
      versions:
        collection: "{{ lookup('community.general.collection_version', 'lambdafs.cluster') }}"
        ansible: "{{ ansible_version.full }}"
        hadoop_archive_checksum: "{{ _driver_vm_plan.software.hadoop.checksum | default('') }}"
      tiers: "{{ __benchmark_tiers }}"
      node_groups: "{{ __benchmark_node_groups if lambdafs_eks | bool else {} }}"
      instances: "{{ __benchmark_running_instances.instances | default([]) }}"
      experiment: "{{ _benchmark_experiment | default({}) }}"
      settings: "{{ __benchmark_run.recorded }}"
  register: __benchmark_outcome

- name: Keep the results of a job of AWX
  ansible.builtin.include_tasks: keep.yml
  when: awx_job_id is defined
