---
- name: Run the preparation on the driver only
  ansible.builtin.include_tasks: run.yml
  vars:
    __experiment_followers: []

- name: Find the paths that the preparation created
  lambdafs.cluster._experiment_info:
    file: "{{ hostvars['localhost'].__experiment.file }}"
    folder: "{{ __experiment_dir }}"
    deployment: "{{ __experiment_deployment }}"
    builds: "{{ __experiment_builds }}"
    variants: "{{ __experiment_variants }}"
  register: __experiment_prepared
