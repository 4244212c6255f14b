---
# Plays skip a host that a refresh of the inventory has lost, without an error
- name: Check that the drivers are still in the inventory
  ansible.builtin.assert:
    that: __experiment_first_drivers is subset(__experiment_drivers)
    fail_msg: >-
      The inventory has lost {{ __experiment_first_drivers | difference(__experiment_drivers) | join(', ') }}, expected to
      restore the configuration there: run the same command again when status.yml shows the drivers
    quiet: true

- name: Drop the deleted directory from the caches of HopsFS's NameNodes
  ansible.builtin.include_tasks: restart_hopsfs.yml
  when:
    - groups['namenode_hopsfs'] | default([]) | length > 0 and not ansible_check_mode
    - _experiment_interrupted or 'hopsfs_cache' in _experiment_wanted

- name: Remove the saved sizes of the Auto Scaling groups
  ansible.builtin.file:
    path: "{{ __experiment_groups_file }}"
    state: absent

- name: Record that the deployment is restored
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_finished:
      experiment: [groups, settings]

- name: Count the remaining runs
  lambdafs.cluster._experiment_info:
    file: "{{ __experiment.file }}"
    folder: "{{ __experiment_dir }}"
    deployment: "{{ __experiment_deployment }}"
    builds: "{{ __experiment_builds }}"
    variants: "{{ __experiment_variants }}"
  register: __experiment_end

- name: Write and print the results
  ansible.builtin.include_tasks: report.yml
  when: __experiment_end.plan.done > 0

- name: Keep the results of a job of AWX
  ansible.builtin.include_role:
    name: lambdafs.cluster.benchmark
    tasks_from: keep.yml
  vars:
    _benchmark_keeper: "{{ __experiment_drivers[0] }}"
    _benchmark_to_keep: "{{ __experiment.folder }}"
  when: awx_job_id is defined and __experiment_end.plan.done > 0 and not ansible_check_mode

- name: Report the invalid runs, which the results exclude
  ansible.builtin.debug:
    msg: "{{ __experiment_report.invalid_runs }}"
  when: __experiment_report.invalid_runs | default([]) | length > 0

- name: Check that every run has a result
  ansible.builtin.assert:
    that: __experiment_end.plan.left == 0
    fail_msg: >-
      {{ __experiment_end.plan.left }} of {{ __experiment_end.plan.total }} runs of {{ __experiment.definition.name }} have
      no result, expected all to have one: {{ __experiment_problems | join('; ') }}. Fix the cause and run the same command
      again to resume
    quiet: true
  when: not ansible_check_mode

- name: Check that the experiment's files were deleted
  ansible.builtin.assert:
    that: __experiment_problems | length == 0
    fail_msg: "{{ __experiment_problems | join('; ') }}"
    quiet: true
