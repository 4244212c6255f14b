---
# __aws_compute_request has the name of the task and its arguments. StartInstances fails with the message below until a
# new instance type has propagated, so it is retried for two minutes
- name: "{{ __aws_compute_request.name }}"
  amazon.aws.ec2_instance:
    region: "{{ lambdafs_region }}"
    instance_ids: "{{ __aws_compute_request.ids }}"
    instance_type: "{{ __aws_compute_request.instance_type | default(omit) }}"
    state: "{{ __aws_compute_request.state }}"
    wait: "{{ __aws_compute_request.wait | default(true) }}"
    wait_timeout: "{{ lambdafs_instance_timeout }}"
  register: __aws_compute_switched
  until: "'LaunchPlan instance type does not match' not in __aws_compute_switched.msg | default('')"
  retries: 24
  delay: 5
  when: __aws_compute_request.ids | length > 0
