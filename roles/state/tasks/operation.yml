---
- name: Record the progress of the operation
  lambdafs.cluster._deployment_operation:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    group_name: "{{ lambdafs_security_group_name }}"
    records_file: "{{ __lambdafs_records_file }}"
    state: "{{ 'started' if _state_started is defined else 'finished' }}"
    operations: "{{ _state_started | default(_state_finished) }}"
    note: "{{ _state_note | default({}) }}"
