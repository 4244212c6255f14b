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
  ansible.builtin.import_tasks: set_state.yml
  vars:
    __aws_compute_request:
      name: Stop or start the VMs
      ids: >-
        {{ __aws_compute_powered.resources.instances | lambdafs.cluster._instances_of(_aws_compute_components)
           | selectattr('state', 'in', ['stopped'] if _aws_compute_state == 'running' else ['pending', 'running'])
           | map(attribute='id') }}
      state: "{{ _aws_compute_state }}"
