---
- name: Record the sizing in AWS
  lambdafs.cluster._deployment_sizing:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    group_name: "{{ lambdafs_security_group_name }}"
    stage: "{{ _state_sizing_stage }}"
    settings: "{{ dict(__state_sizing_names | zip(query('ansible.builtin.vars', *__state_sizing_names))) }}"
    known_tags: "{{ __lambdafs_sizing_tags | default({}) }}"
    pending: "{{ _state_sizing_pending | default({}) }}"
  vars:
    __state_sizing_names: >-
      {{ query('ansible.builtin.varnames',
               '^lambdafs_(size|eks|single_zone|spot|namenode_deployments|ndb_replicas)$',
               '^lambdafs_(nat_gateway|openwhisk_namespace|openwhisk_release)$',
               '^lambdafs_.+_(count|instance_type|gib|iops|throughput)$') }}
