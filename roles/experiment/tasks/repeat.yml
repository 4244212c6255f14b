---
# Runs on the control node before the first run, and again when the durations and versions of the runs are known
- name: Save the files that repeat the experiment
  lambdafs.cluster._experiment_repeat:
    folder: "{{ __experiment.folder }}"
    definition: "{{ __experiment.definition }}"
    variants: "{{ __experiment.variants }}"
    settings: "{{ __experiment_shared_settings | default(omit) }}"
    software_tags: "{{ __lambdafs_software_tags | default({}) }}"
    versions: "{{ __experiment_versions }}"
    clients:
      lambdafs: "{{ __experiment_groups.client_lambdafs | default(0) }}"
      hopsfs: "{{ __experiment_groups.client_hopsfs | default(0) }}"
      hopsfs_namenode: "{{ __experiment_groups.namenode_hopsfs | default(0) }}"
    hourly_prices: "{{ __experiment_prices }}"
