---
- name: Restore tags that are missing or were edited
  amazon.aws.ec2_tag:
    region: "{{ lambdafs_region }}"
    resource: "{{ item.id }}"
    tags: "{{ item.tags }}"
  loop: "{{ __aws_compute_repairs + _aws_compute_plan.retag }}"
  loop_control:
    label: "{{ item.text | default(item.id) }}"

- name: Report the VMs that differ from the settings
  ansible.builtin.debug:
    msg: "{{ _aws_compute_plan.stale }}"
  when: _aws_compute_plan.stale | length > 0

- name: Report the VMs that are down and will be started or recreated
  ansible.builtin.debug:
    msg: "{{ _aws_compute_plan.down }}"
  when:
    - _aws_compute_plan.down | length > 0
    - _aws_compute_plan.keep | length > 0

- name: Wait for VMs that are stopping or terminating
  amazon.aws.ec2_instance_info:
    region: "{{ lambdafs_region }}"
    instance_ids: "{{ _aws_compute_plan.leaving }}"
  register: __aws_compute_leaving
  until: >-
    __aws_compute_leaving.instances | map(attribute='state.name')
    | reject('in', ['stopped', 'terminated']) | length == 0
  retries: "{{ (lambdafs_instance_timeout | int) // 2 }}"
  delay: 2
  when: _aws_compute_plan.leaving | length > 0 and not ansible_check_mode

# In check mode, EC2 cannot validate a launch without the network
- name: Report the VMs that would be created once the network exists
  ansible.builtin.debug:
    msg: "{{ item.name }}: {{ item.instance_type }} of {{ item.image_id }}"
  loop: "{{ _aws_compute_plan.create }}"
  loop_control:
    label: "{{ item.name }}"
  changed_when: true
  when: __aws_compute_security_group_id == __aws_compute_placeholder_id

- name: Create the missing VMs
  lambdafs.cluster._ec2_launch:
    region: "{{ lambdafs_region }}"
    instances: "{{ _aws_compute_plan.create }}"
    key_name: "{{ lambdafs_key_name }}"
    security_group_id: "{{ __aws_compute_security_group_id }}"
    tags: "{{ __lambdafs_tags }}"
  when: _aws_compute_plan.create | length > 0 and __aws_compute_security_group_id != __aws_compute_placeholder_id

- name: Change the instance type of stopped VMs
  amazon.aws.ec2_instance:
    region: "{{ lambdafs_region }}"
    instance_ids: ["{{ item.id }}"]
    instance_type: "{{ item.instance_type }}"
    state: stopped
  loop: "{{ __aws_compute_resized | selectattr('id', 'in', _aws_compute_plan.start) }}"
  loop_control:
    label: "{{ item.name }}: {{ item.instance_type }}"

- name: Start the stopped VMs
  ansible.builtin.import_tasks: set_state.yml
  vars:
    __aws_compute_request:
      name: Start the stopped VMs
      ids: "{{ _aws_compute_plan.start }}"
      state: running
      wait: false
