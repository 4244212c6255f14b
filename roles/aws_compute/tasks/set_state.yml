---
# __aws_compute_request has the name of the task and its arguments. StartInstances fails with the first message below until a
# new instance type has propagated. While instances of an earlier attempt are pending, the module fails without a reason
- name: "{{ __aws_compute_request.name }}"
  amazon.aws.ec2_instance:
    region: "{{ lambdafs_region }}"
    instance_ids: "{{ __aws_compute_request.ids }}"
    instance_type: "{{ __aws_compute_request.instance_type | default(omit) }}"
    state: "{{ __aws_compute_request.state }}"
    wait: "{{ __aws_compute_request.wait | default(true) }}"
    wait_timeout: "{{ lambdafs_instance_timeout }}"
    aws_config:
      retries: {max_attempts: 2} # botocore retries a capacity shortage for each instance
  register: __aws_compute_switched
  until: >-
    __aws_compute_switched.msg | default('')
    is not search('LaunchPlan instance type does not match|^Unable to start instances: *$')
  retries: 24
  delay: 5
  changed_when: __aws_compute_switched is changed or __aws_compute_switched.attempts | default(1) > 1
  failed_when: __aws_compute_switched is failed and 'InsufficientInstanceCapacity' not in __aws_compute_switched | string
  when: __aws_compute_request.ids | length > 0

- name: Report a capacity shortage
  when: "'InsufficientInstanceCapacity' in __aws_compute_switched | string"
  block:
    - name: List the VMs that EC2 could not start
      amazon.aws.ec2_instance_info:
        region: "{{ lambdafs_region }}"
        filters:
          instance-id: "{{ __aws_compute_request.ids }}"
          instance-state-name: stopped
      register: __aws_compute_unstarted

    - name: Fail for lack of capacity
      ansible.builtin.fail:
        msg: "{{ __aws_compute_unstarted.instances | lambdafs.cluster._start_shortage or __aws_compute_switched.msg }}"
