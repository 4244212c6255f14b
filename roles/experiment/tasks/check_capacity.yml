---
- name: Query the quota for the largest point
  lambdafs.cluster._aws_preflight_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    tiers: "{{ __experiment_peak.tiers }}"
    availability_zones: "{{ preflight_zones }}"
    eks_cluster: "{{ lambdafs_eks | bool | ternary(lambdafs_eks_cluster_name, '') }}"
    eks_version: "{{ lambdafs_eks_version }}"
    fail: false
  register: __experiment_account
  when: __lambdafs_on_aws

- name: Check that the largest point can get its hosts
  ansible.builtin.assert:
    that: __experiment_shortages | length == 0
    fail_msg: "{{ __experiment.definition.name }} cannot run its largest point: {{ __experiment_shortages | join('; ') }}"
    quiet: true
  vars:
    __experiment_shortages: >-
      {{ __experiment_peak.problems + __experiment_account.problems if __lambdafs_on_aws
         else __experiment.plan | lambdafs.cluster._missing_hosts(__experiment_groups_found) }}

- name: Report whether the inodes fit into NDB
  ansible.builtin.debug:
    msg: "{{ __experiment_memory.message }}"
  vars:
    __experiment_memory: >-
      {{ __experiment.estimate.inodes
         | lambdafs.cluster._memory_verdict(__experiment_inspections | map(attribute='free_bytes')) }}
  failed_when: experiment_check_memory | bool and not __experiment_memory.fit
