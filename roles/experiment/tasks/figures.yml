---
- name: Finish restoring the deployment
  ansible.builtin.import_tasks: finish.yml

- name: Count the remaining runs
  lambdafs.cluster._experiment_info:
    file: "{{ __experiment.file }}"
    folder: "{{ __experiment_dir }}"
    deployment: "{{ __experiment_deployment }}"
    builds: "{{ __experiment_builds }}"
    variants: "{{ __experiment_variants }}"
  register: __experiment_end

- name: Update the time, the cost and the versions for a repeat
  ansible.builtin.import_tasks: repeat.yml
  when: __experiment_end.plan.done > __experiment.plan.done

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
