---
# Runs once in a play on localhost:all, so that it also runs with --limit, and delegates to the control node
- name: List the deployment's EC2 instances
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [instances]
    expected_ids: "{{ hostvars['localhost']._members_new_ids | default([]) }}"
  register: _members_vms
  connection: local
  delegate_to: localhost
  when: not hostvars['localhost'].__members_vms_unchanged | default(false)

- name: Check that the inventory matches the deployment's instances
  ansible.builtin.assert:
    that: __members_vm_problems | length == 0
    fail_msg: "{{ __members_vm_problems | join('\n') }}"
    quiet: true

- name: Determine the members of each tier
  ansible.builtin.import_tasks: select.yml

- name: Prepare SSH access to the VMs
  ansible.builtin.include_role:
    name: lambdafs.cluster.ssh_access
    apply:
      tags: [always]
  vars:
    _ssh_access_instances: "{{ __members_instances }}"
  when: __members_instances | length > 0
