---
- name: List launch templates and scaling groups, and where their VMs belong
  lambdafs.cluster.scaling_groups_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    templates: "{{ __aws_scaling_tiers | map(attribute='template') }}"
    groups: "{{ __aws_scaling_tiers | map(attribute='group') }}"
    network: "{{ not __lambdafs_has_network }}"
  register: __aws_scaling_found

- name: Plan what to do with them
  ansible.builtin.set_fact:
    __aws_scaling_plan: >-
      {{ __aws_scaling_tiers
         | lambdafs.cluster.scaling_plan(__aws_scaling_found, __aws_scaling_network, __lambdafs_tags) }}

- name: Refuse what contradicts the live scaling groups
  ansible.builtin.assert:
    that: __aws_scaling_plan.problems | length == 0
    fail_msg: "{{ __aws_scaling_plan.problems | join('\n') }}"
    quiet: true
