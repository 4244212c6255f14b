---
- name: Check that no setting is ignored
  lambdafs.cluster._validate_sources:

- name: Check the identity of the deployment
  ansible.builtin.import_tasks: identity.yml

- name: Lock and synchronize the deployment's state
  lambdafs.cluster._deployment_state:
    directory: "{{ __lambdafs_state_dir }}"
    store: "{{ lambdafs_state_store }}"
    path: "{{ __state_path }}"
    region: "{{ lambdafs_region }}"
    tags: "{{ __lambdafs_tags }}"
    lock: "{{ state_lock }}"

- name: Check the existence and the release of the deployment
  ansible.builtin.import_tasks: deployment.yml
