---
- name: Save the state to the shared store
  lambdafs.cluster._deployment_state:
    directory: "{{ __lambdafs_state_dir }}"
    store: "{{ lambdafs_state_store }}"
    path: "{{ __state_path }}"
    region: "{{ lambdafs_region }}"
    tags: "{{ __lambdafs_tags }}"
