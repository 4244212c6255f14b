---
# Needs neither AWS nor the VMs
- name: Check that an experiment is named
  ansible.builtin.assert:
    that: __experiment_path is file
    fail_msg: >-
      experiment_file is '{{ experiment_file }}', expected the path of an experiment's file, or one of
      {{ query('ansible.builtin.fileglob', role_path ~ '/files/*.yml') | map('basename') | map('splitext') | map('first')
         | sort | join(', ') }}: -e experiment_file=...
    quiet: true

- name: Check the experiment's file
  lambdafs.cluster._experiment_info:
    file: "{{ __experiment_path }}"
    folder: "{{ __experiment_dir }}"
    deployment: {}
  register: __experiment_file_check

- name: Check that the results replace no other files
  ansible.builtin.assert:
    that: __experiment_foreign | length == 0
    fail_msg: "{{ __experiment_foreign | join('\n') }}"
    quiet: true
  vars:
    __experiment_foreign: >-
      {{ __experiment_file_check.folder | lambdafs.cluster._output_problems('experiment_dir', 'experiment')
         + __experiment_groups_file | lambdafs.cluster._output_problems('experiment_dir') }}
