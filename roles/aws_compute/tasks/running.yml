---
# A VM that is still listed as stopped after a fifteenth of the timeout has failed to start, which the next task reports
- name: Wait until all VMs are running
  amazon.aws.ec2_instance_info:
    region: "{{ lambdafs_region }}"
    filters:
      tag:Cluster: "{{ lambdafs_cluster_name }}"
      tag:Project: "{{ lambdafs_project }}"
      tag:Name: "{{ __aws_compute_names }}"
  register: __aws_compute_instances
  until: >-
    __aws_compute_instances.instances | map(attribute='state.name')
    | intersect(['pending', 'stopping'] if __aws_compute_instances.attempts | default(1) > lambdafs_instance_timeout | int // 30
                else ['pending', 'stopping', 'stopped']) | length == 0
    and __aws_compute_unlisted | length == 0
  retries: "{{ (lambdafs_instance_timeout | int) // 2 }}"
  delay: 2
  when: not ansible_check_mode and not __aws_compute_all_running

- name: Check that all VMs are running
  ansible.builtin.assert:
    that: __aws_compute_missing | length == 0
    fail_msg: >-
      Found no running {{ __aws_compute_missing | join(', ') }}; EC2 reports:
      {{ __aws_compute_instances.instances | selectattr('tags.Name', 'in', __aws_compute_missing)
         | map(attribute='state_reason.message', default='no reason') | unique | join('; ') or 'no reason' }}.
      Expected all VMs to be running: fix the cause and run again.
    quiet: true
  when: not ansible_check_mode and not __aws_compute_all_running
