---
- name: Check the experiment's file unless this run already has
  ansible.builtin.include_tasks: check_file.yml
  when: __experiment_file_check is not defined

- name: Determine the state to restore
  ansible.builtin.import_tasks: original_state.yml

- name: Remove the VMs of an interrupted experiment that cannot resume
  ansible.builtin.include_tasks: scale.yml
  vars:
    __experiment_sizes: "{{ __experiment_groups }}"
  when: __experiment_problems | length > 0 and _experiment_interrupted

- name: Check that the experiment's directory is free
  ansible.builtin.assert:
    that: __experiment_problems | length == 0
    fail_msg: "{{ __experiment_problems | join('; ') }}"
    quiet: true

- name: Read the experiment and its stored results
  lambdafs.cluster._experiment_info:
    file: "{{ __experiment_path }}"
    folder: "{{ __experiment_dir }}"
    deployment: "{{ __experiment_deployment }}"
    builds: "{{ __experiment_builds }}"
    build_label: "{{ experiment_build | lambdafs.cluster._or_empty | string }}"
    property_names: "{{ __experiment_inspections | items2dict(key_name='platform', value_name='property_names') }}"
    software_tags: "{{ __lambdafs_software_tags | default({}) }}"
    versions: "{{ __experiment_versions }}"
    write_only_deployments: "{{ lambdafs_write_only_deployments }}"
    clients:
      lambdafs: "{{ __experiment_groups_found.client_lambdafs }}"
      hopsfs: "{{ __experiment_groups_found.client_hopsfs }}"
      hopsfs_namenode: "{{ __experiment_groups_found.namenode_hopsfs }}"
    hourly_prices: "{{ __experiment_client_prices if __lambdafs_on_aws else {} }}"
  register: __experiment

- name: Check that each system has a driver
  ansible.builtin.assert:
    that: groups['driver_' ~ item] | default([]) | length > 0
    fail_msg: >-
      Found no VM in the group driver_{{ item }}, expected a driver to run benchmarks on: set
      lambdafs_driver_{{ item }}_count and run site.yml, or remove {{ item }} from systems
    quiet: true
  loop: "{{ _experiment_wanted | map('extract', __experiment_platforms) | unique }}"

- name: Check that the NameNode deployments and OpenWhisk's values allow the axis
  ansible.builtin.assert:
    that: __experiment_axis_problem | length == 0
    fail_msg: "{{ __experiment_axis_problem }}"
    quiet: true
  vars:
    __experiment_axis_problem: >-
      {{ __experiment.definition | lambdafs.cluster._axis_problem(
           deployments=lambdafs_namenode_deployments | int,
           allows_scheduler=eks_openwhisk_values.scheduler.enabled | default(true) | bool,
           overrides_limit=eks_openwhisk_values.whisk.limits.actionsInvokesConcurrent is defined) }}

- name: Check that OpenWhisk runs as the results are labeled
  when: "'lambdafs' in _experiment_wanted and __experiment_release_marker is not file and not __experiment_ran_elsewhere"
  vars:
    __experiment_live: >-
      {{ __experiment_drivers | map('extract', hostvars, '__experiment_openwhisk') | select('defined') | reject('skipped') }}
  block:
    - name: Check that OpenWhisk runs in the mode that the results are labeled with
      ansible.builtin.assert:
        that: __experiment_live | map(attribute='has_scheduler') is subset([__experiment_sizing.scheduler])
        fail_msg: >-
          OpenWhisk runs {{ __experiment_sizing.scheduler | ternary('without', 'with') }} its scheduler, expected the mode of
          eks_openwhisk_scheduler={{ __experiment_sizing.scheduler | lower }}: run site.yml first, or change that setting
        quiet: true

    - name: Check that the queue has the limits that the results are labeled with
      ansible.builtin.assert:
        that: item.queue == _eks_openwhisk_capacity.queue
        fail_msg: >-
          OpenWhisk's queue is {{ item.queue | to_json if item.queue else 'missing' }}, expected the concurrency and limits of
          eks_openwhisk_namenode_concurrency and eks_openwhisk_namenode_limit: run site.yml first
        quiet: true
      loop: "{{ __experiment_live }}"
      loop_control:
        label: "{{ lambdafs_openwhisk_release }}"

- name: List the billable resources
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    eks_support: true
  register: __experiment_listed
  when: __lambdafs_on_aws

- name: Record the hourly prices
  ansible.builtin.set_fact:
    __experiment_prices: >-
      {{ __experiment_client_prices | combine({'deployment': __experiment_hourly}) if __lambdafs_on_aws else {} }}

- name: Report the remaining runs, duration and cost
  ansible.builtin.debug:
    msg: >-
      {{ __experiment | lambdafs.cluster._experiment_forecast(__experiment_prices.deployment | default(none),
                                                              _deadline_plan.stop_after | default(''),
                                                              deadline_extend | default(true) | bool) ~ __experiment_spot_note }}

- name: Warn that the AWS credentials expire before the end
  ansible.builtin.debug:
    msg: "{{ __experiment_expiry }}"
  vars:
    __experiment_expiry: "{{ __experiment.estimate.seconds | lambdafs.cluster._expiry_warning }}"
  when: __lambdafs_on_aws and __experiment_expiry | length > 0

- name: Check that the account and NDB have room for the remaining runs
  ansible.builtin.include_tasks: check_capacity.yml
  when: __experiment.plan.left > 0 and __experiment_inspections | length > 0

- name: Warn that the measured VMs are spread over Availability Zones
  ansible.builtin.debug:
    msg: >-
      Clients, HopsFS NameNodes and invoker nodes may run in another Availability Zone than NDB, so chance affects the
      latencies: set lambdafs_single_zone to true and run site.yml
  when: __experiment.plan.left > 0 and __lambdafs_on_aws and not lambdafs_single_zone | bool

- name: Warn that figures cannot be drawn
  ansible.builtin.debug:
    msg: "{{ __experiment.figure_problem }}"
  when: __experiment.figure_problem | length > 0

- name: Compare the experiment with its stored results
  ansible.builtin.include_tasks: stored.yml
  when: __experiment.notices | length > 0

- name: Keep the results of an earlier version in the directory NAME-earlier
  ansible.builtin.command:
    argv:
      - "{{ ansible_playbook_python }}"
      - -c
      - import os, sys; os.rename(*sys.argv[1:])
      - "{{ __experiment.folder }}"
      - "{{ __experiment.earlier_folder }}"
    removes: "{{ __experiment.folder }}"
  when: __experiment.earlier_format

- name: Create the experiment's directory
  ansible.builtin.file:
    path: "{{ __experiment.folder }}"
    state: directory
    mode: "{{ omit if __experiment.folder is directory else '0755' }}"

- name: Save the experiment's definition
  ansible.builtin.copy:
    content: "{{ __experiment.definition | to_nice_json(sort_keys=false, ensure_ascii=false) }}\n"
    dest: "{{ __experiment.folder }}/experiment.json"
    mode: "0644"

- name: Save the files and the settings that repeat the experiment
  ansible.builtin.import_tasks: repeat.yml
  vars:
    __experiment_shared_settings: "{{ lookup('lambdafs.cluster._experiment_settings', definition=__experiment.definition) }}"
