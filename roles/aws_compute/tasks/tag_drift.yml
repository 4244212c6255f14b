---
- name: List the instances in the deployment's security group
  amazon.aws.ec2_instance_info:
    region: "{{ lambdafs_region }}"
    filters:
      instance.group-id: "{{ __aws_compute_security_group_id }}"
      subnet-id: "{{ __lambdafs_subnet_ids or __lambdafs_listed.subnets | map(attribute='id') }}"
  register: __aws_compute_members

- name: Match the security group's instances with the missing VMs
  ansible.builtin.set_fact:
    __aws_compute_drift: "{{ __aws_compute_matched }}"
  vars:
    __aws_compute_matched: >-
      {{ __lambdafs_listed.instances
         | lambdafs.cluster._tag_drift(__aws_compute_members.instances, _aws_compute_plan.create,
                                       {'Cluster': lambdafs_cluster_name, 'Project': lambdafs_project}) }}
  when: (__aws_compute_matched.repairs + __aws_compute_matched.problems) | length > 0
