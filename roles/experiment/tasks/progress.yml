---
# Runs on the driver after __experiment_run
- name: Reduce the run's logs and samples to its summary
  lambdafs.cluster._experiment_summaries:
    folder: "{{ __experiment_folder }}"

- name: Print the run's result and the progress of the experiment
  lambdafs.cluster._experiment_progress:
    folder: "{{ __experiment_folder }}"
    run: "{{ __experiment_run }}"
    error: "{{ __experiment_error | default('') }}"
    sizes: "{{ hostvars['localhost'].__experiment_size_history }}"
    prices: "{{ hostvars['localhost'].__experiment_prices }}"
  register: __experiment_progress
