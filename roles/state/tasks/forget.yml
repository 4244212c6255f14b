---
- name: Delete the deployment's state from the shared store
  lambdafs.cluster._deployment_state:
    state: absent
    directory: "{{ __lambdafs_state_dir }}"
    store: "{{ lambdafs_state_store }}"
    path: "{{ __state_path }}"
    region: "{{ lambdafs_region }}"
