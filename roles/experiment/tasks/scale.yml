---
# __experiment_sizes has the number of VMs by inventory group. On a driver, the tasks are delegated to the control node
- name: Scale the Auto Scaling groups
  when: __lambdafs_on_aws
  vars:
    lambdafs_client_count: "{{ __experiment_sizes.client_lambdafs }}"
    lambdafs_hopsfs_client_count: "{{ __experiment_sizes.client_hopsfs }}"
    lambdafs_hopsfs_namenode_count: "{{ __experiment_sizes.namenode_hopsfs }}"
    _aws_scaling_falls_back: true
    preflight_images: "{{ hostvars['localhost'].preflight_images }}"
  block:
    - name: Record the new sizes for the cost so far
      ansible.builtin.set_fact:
        __experiment_size_history: >-
          {{ hostvars['localhost'].__experiment_size_history + [[now().timestamp(), __experiment_sizes]] }}
      connection: local
      delegate_to: localhost
      delegate_facts: true
    - name: Plan the Auto Scaling groups
      ansible.builtin.include_role: &scaling
        name: lambdafs.cluster.aws_scaling
        tasks_from: preflight.yml
        apply: &here
          connection: local
          delegate_to: localhost
          become: false
    - name: Apply the new group sizes
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_scaling
        apply: *here

- name: Refresh the inventory
  ansible.builtin.include_role:
    name: lambdafs.cluster.members
    tasks_from: refresh.yml
  when: __lambdafs_on_aws
