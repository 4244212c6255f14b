---
- name: Bind the state directory to this deployment
  lambdafs.cluster._deployment_identity:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    directory: "{{ __lambdafs_state_dir }}"
    earlier: "{{ _state_deployment | default({}) }}"
    on_aws: "{{ __lambdafs_on_aws }}"
    claim: true
