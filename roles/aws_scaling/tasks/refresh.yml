---
- name: Plan the Auto Scaling groups if they have not been planned yet
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [scaling, configure]
  when: __aws_scaling_found is not defined

- name: Wait for any instance refresh in progress
  lambdafs.cluster._scaling_groups_wait:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    groups: "{{ __aws_scaling_selected_groups }}"
    timeout: "{{ aws_scaling_refresh_timeout }}"
  when: __aws_scaling_selected_groups | length > 0 and not ansible_check_mode

- name: Find the VMs with an outdated launch template
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [scaling, configure]
  when: __aws_scaling_selected_groups | length > 0 and not ansible_check_mode

- name: Start an instance refresh for the outdated VMs
  amazon.aws.autoscaling_instance_refresh:
    region: "{{ lambdafs_region }}"
    name: "{{ item }}"
    state: started
    preferences:
      min_healthy_percentage: "{{ aws_scaling_refresh_min_healthy_percentage }}"
      # A VM is ready only after Ansible has configured it, so a warmup period would not help
      instance_warmup: 0
      skip_matching: true
  loop: "{{ __aws_scaling_old_groups }}"
  register: __aws_scaling_started
  changed_when: true # the module does not report a start as a change

- name: Wait for the instance refresh to finish
  lambdafs.cluster._scaling_groups_wait:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    groups: "{{ __aws_scaling_started.results | map(attribute='item') }}"
    timeout: "{{ aws_scaling_refresh_timeout }}"
  register: _aws_scaling_replaced
  when: __aws_scaling_started is changed and not ansible_check_mode

- name: Check that the instance refresh succeeded
  ansible.builtin.assert:
    that: item.value.refresh.status == 'Successful'
    fail_msg: >-
      Found the instance refresh of {{ item.key }} {{ item.value.refresh.status }}
      ({{ item.value.refresh.status_reason | default('no reason given') }}), expected it to succeed: fix the cause and run
      again.
    quiet: true
  loop: "{{ _aws_scaling_replaced.states | default({}) | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
