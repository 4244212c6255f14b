---
# One point of the series. Runs on the driver
- name: Print what is changed for this point
  lambdafs.cluster._experiment_progress:
    folder: "{{ __experiment_folder }}"
    point: "{{ __experiment_size }}"
    scaled: "{{ __experiment_sizes_wanted.items() | reject('in', __experiment_groups_found.items()) | community.general.dict }}"
  when: __experiment_size.changes_release or __experiment_groups_found != __experiment_sizes_wanted

- name: Scale the groups for this point
  ansible.builtin.include_tasks: scale.yml
  vars:
    __experiment_sizes: "{{ __experiment_sizes_wanted }}"
  when: __experiment_groups_found != __experiment_sizes_wanted

- name: Use only the first hosts of the group of HopsFS NameNodes
  ansible.builtin.include_tasks: select_hosts.yml
  when: __lambdafs_scaled.namenode_hopsfs | length < groups['namenode_hopsfs'] | default([]) | length

- name: Check that the groups have the sizes that the results are labeled with
  ansible.builtin.assert:
    that: __experiment_groups_found == __experiment_sizes_wanted
    fail_msg: >-
      The Auto Scaling groups have {{ __experiment_groups_found | to_json }} VMs, expected
      {{ __experiment_sizes_wanted | to_json }}: do not pass lambdafs_client_count or the other counts with -e
    quiet: true

# A replacement for a lost VM has neither the configuration nor the values of the axis
- name: Check that every VM has been set up
  ansible.builtin.assert:
    that: __experiment_member_ids is subset(__experiment_set_up_ids)
    fail_msg: >-
      Found the new VMs {{ __experiment_member_ids | difference(__experiment_set_up_ids) | join(', ') }}, expected only those
      that the series has set up
    quiet: true

- name: Record the VMs of this point
  ansible.builtin.set_fact:
    __experiment_set_up_ids: "{{ __experiment_member_ids }}"

- name: Apply the value of the axis to OpenWhisk
  ansible.builtin.include_tasks: release.yml
  when: __experiment_size.changes_release

- name: Find the Availability Zones of the tiers
  ansible.builtin.import_role:
    name: lambdafs.cluster.benchmark
    tasks_from: zones.yml

- name: Run the benchmarks
  ansible.builtin.include_tasks: run.yml
  loop: "{{ __experiment_size.runs }}"
  loop_control:
    loop_var: __experiment_run
    label: "{{ __experiment_run.benchmark }} {{ __experiment_run.labels.repetition or 'warm-up' }}"
  vars:
    __experiment_followers: "{{ __lambdafs_scaled['client_' ~ __experiment_platform] | sort }}"

- name: Write and print the results so far, unless the final report follows
  ansible.builtin.include_tasks: report.yml
  vars:
    __experiment_defers_error: true
  when: __experiment_progress.left > 0
