---
- name: List the launch templates, the Auto Scaling groups and their network
  lambdafs.cluster._scaling_groups_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    templates: "{{ __aws_scaling_tiers | map(attribute='template') }}"
    groups: "{{ __aws_scaling_tiers | map(attribute='group') }}"
    network: "{{ not __lambdafs_has_network }}"
  register: __aws_scaling_found

- name: Plan the changes to the Auto Scaling groups
  ansible.builtin.set_fact:
    _aws_scaling_plan: >-
      {{ __aws_scaling_tiers
         | lambdafs.cluster._scaling_plan(__aws_scaling_found, __aws_scaling_network, __lambdafs_tags) }}

- name: Check the settings against the existing Auto Scaling groups
  ansible.builtin.assert:
    that: _aws_scaling_plan.problems | length == 0
    fail_msg: "{{ _aws_scaling_plan.problems | join('\n') }}"
    quiet: true
