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
  when: not __aws_compute_has_network

# The module retries a capacity shortage for minutes, so the first VM that is not launched ends the loop
- name: Create the missing VMs
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_instance
    region: "{{ lambdafs_region }}"
    state: present
    wait: false
    name: "{{ item.name }}"
    filters:
      tag:Cluster: "{{ lambdafs_cluster_name }}"
      tag:Project: "{{ lambdafs_project }}"
      tag:Component: "{{ item.tags.Component }}"
      tag:Index: "{{ item.tags.Index }}"
      instance-state-name: [pending, running, stopping, stopped]
    image_id: "{{ item.image_id }}"
    instance_type: "{{ item.instance_type }}"
    key_name: "{{ lambdafs_key_name }}"
    user_data: "{{ lambdafs_operator_keys | lambdafs.cluster._operator_keys | lambdafs.cluster._operator_user_data or omit }}"
    vpc_subnet_id: "{{ item.subnet_id }}"
    network_interfaces:
      - device_index: 0
        subnet_id: "{{ item.subnet_id }}"
        private_ip_address: "{{ item.private_ip_address or omit }}"
        assign_public_ip: "{{ __lambdafs_subnet_ids | length == 0 }}"
        groups: ["{{ __aws_compute_security_group_id }}"]
        delete_on_termination: true
    volumes: "{{ item.volumes }}"
    metadata_options:
      http_endpoint: enabled
      http_tokens: required
    tags: "{{ __lambdafs_tags | combine(item.tags) }}"
    purge_tags: false
    aws_config:
      retries: {max_attempts: 2} # the module has retries of its own
  loop: "{{ _aws_compute_plan.apply }}"
  loop_control:
    label: "{{ item.name }}: {{ item.instance_type }} of {{ item.image_id }}"
    break_when: __aws_compute_launched is failed or 'error' in __aws_compute_launched
  register: __aws_compute_launched
  failed_when:
    - __aws_compute_launched is failed
    - __aws_compute_launched.error.code | default('') != 'InsufficientInstanceCapacity'
  when: __aws_compute_has_network

- name: Fail for lack of capacity for a new VM
  ansible.builtin.fail:
    msg: >-
      {{ __aws_compute_unlaunched | first
         | lambdafs.cluster._launch_shortage(__lambdafs_user_subnets or __lambdafs_listed.subnets) }}
  when: __aws_compute_unlaunched | length > 0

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
