---
- name: Query the quota for the largest point
  lambdafs.cluster.aws_preflight_info:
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
    that: __experiment_of_cloud.size_problems | length == 0
    fail_msg: >-
      {{ __experiment.definition.name }} cannot run its largest point: {{ __experiment_of_cloud.size_problems | join('; ') }}
    quiet: true

- name: Report whether the inodes fit into NDB
  ansible.builtin.debug:
    msg: "{{ __experiment_memory.message }}"
  failed_when: experiment_check_memory | bool and not __experiment_memory.fit
