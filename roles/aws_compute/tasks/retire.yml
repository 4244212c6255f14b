---
- name: Terminate the VMs that exceed their tier's count
  amazon.aws.ec2_instance:
    region: "{{ lambdafs_region }}"
    instance_ids: "{{ _aws_compute_plan.retire | map(attribute='id') }}"
    state: absent
    wait: false
  when: _aws_compute_plan.retire | length > 0
