---
- name: Report the changes to the Auto Scaling groups
  ansible.builtin.debug:
    msg: "{{ _aws_scaling_steps.changes }}"
  when: _aws_scaling_steps.changes | length > 0

- name: Report the Auto Scaling groups that are skipped
  ansible.builtin.debug:
    msg: "{{ _aws_scaling_steps.skipped }}"
  when: _aws_scaling_steps.skipped | length > 0

- name: Report the VMs with an outdated launch template
  ansible.builtin.debug:
    msg: "{{ _aws_scaling_steps.stale }}"
  when: _aws_scaling_steps.stale | length > 0

- name: Check that the network of the Auto Scaling groups exists
  ansible.builtin.assert:
    that: __aws_scaling_placeholder_id not in __aws_scaling_network.subnets + [__aws_scaling_network.security_group]
    fail_msg: >-
      Found no security group or subnet of {{ lambdafs_cluster_name }} for the Auto Scaling groups, expected its network:
      run site.yml, or only site.yml --tags network, first.
    quiet: true
  when: _aws_scaling_steps.templates | length > 0 and not ansible_check_mode

# In site.yml, the role aws_network has done this
- name: Record the names in lambdafs_tags
  amazon.aws.ec2_tag:
    region: "{{ lambdafs_region }}"
    resource: "{{ __aws_scaling_network.security_group }}"
    tags: "{{ __aws_scaling_tag_record }}"
  when:
    - _aws_scaling_steps.templates | length > 0 and not ansible_check_mode
    - __aws_scaling_tag_record | length > 0

- name: Create or update the launch templates
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_launch_template
    region: "{{ lambdafs_region }}"
    template_name: "{{ item.name }}"
    source_version: "{{ item.source_version | default('latest') }}"
    arguments: "{{ item.data }}" # from template_data, with which the plan has compared the template
    tags: "{{ item.tags }}"
    purge_tags: false
  loop: "{{ _aws_scaling_steps.templates }}"
  loop_control:
    label: "{{ item.name }}"

- name: Add missing tags to the launch templates
  amazon.aws.ec2_tag:
    region: "{{ lambdafs_region }}"
    resource: "{{ item.id }}"
    tags: "{{ item.tags }}"
  loop: "{{ _aws_scaling_steps.retag }}"
  loop_control:
    label: "{{ item.id }}"

- name: Create, update and scale the Auto Scaling groups
  lambdafs.cluster._aws_retry:
    module: amazon.aws.autoscaling_group
    region: "{{ lambdafs_region }}"
    name: "{{ item.name }}"
    launch_template:
      launch_template_name: "{{ item.template }}"
    min_size: "{{ item.min_size }}"
    max_size: "{{ item.max_size }}"
    desired_capacity: "{{ item.desired_capacity | default(omit) }}"
    vpc_zone_identifier: "{{ item.subnets }}"
    tags: "{{ item.tags }}"
    purge_tags: false
    health_check_type: "{{ item.kept.health_check_type | default(omit) }}"
    health_check_period: "{{ item.kept.health_check_period | default(omit) }}"
    default_cooldown: "{{ item.kept.default_cooldown | default(omit) }}"
    termination_policies: "{{ item.kept.termination_policies | default(omit) }}"
    suspend_processes: "{{ item.kept.suspend_processes | default(omit) }}"
    metrics_collection: "{{ item.kept.metrics_collection | default(omit) }}"
    metrics_list: "{{ item.kept.metrics_list | default(omit) }}"
    wait_for_instances: false
  loop: "{{ _aws_scaling_steps.groups }}"
  loop_control:
    label: "{{ item.name }}"

- name: Wait until the Auto Scaling groups reach their desired capacity
  lambdafs.cluster._scaling_groups_wait:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    groups: "{{ _aws_scaling_steps.wait }}"
    timeout: "{{ aws_scaling_timeout }}"
    await_spot: "{{ __aws_scaling_spot and _aws_scaling_falls_back | default(false) }}"
  register: _aws_scaling_settled
  when: _aws_scaling_steps.wait | length > 0 and not ansible_check_mode
