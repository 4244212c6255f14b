---
- name: List the VMs and wait for any that are stopping
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [instances]
    instance_stores: "{{ 'unknown' in _aws_compute_components }}"
  register: __aws_compute_powered
  until: >-
    __aws_compute_powered.resources.instances | lambdafs.cluster._instances_of(_aws_compute_components)
    | selectattr('state', 'eq', 'stopping') | length == 0
  retries: "{{ (lambdafs_instance_timeout | int) // 2 }}"
  delay: 2

- name: Stop or start the VMs
  amazon.aws.ec2_instance:
    region: "{{ lambdafs_region }}"
    instance_ids: "{{ __aws_compute_ids }}"
    state: "{{ _aws_compute_state }}"
    wait_timeout: "{{ lambdafs_instance_timeout }}"
  vars:
    __aws_compute_ids: >-
      {{ __aws_compute_powered.resources.instances | lambdafs.cluster._instances_of(_aws_compute_components)
         | selectattr('state', 'in', ['stopped'] if _aws_compute_state == 'running' else ['pending', 'running'])
         | map(attribute='id') }}
  register: __aws_compute_switched
  until: __aws_compute_type_pending not in __aws_compute_switched.msg | default('')
  retries: "{{ __aws_compute_start_retries }}"
  delay: 5
  when: __aws_compute_ids | length > 0
