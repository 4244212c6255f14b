---
# Runs once in a play on localhost:all, so that it also runs with --limit, and delegates to the control node
- name: List the deployment's EC2 instances
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [instances]
  register: _preflight_vms
  connection: local
  delegate_to: localhost
  when: not hostvars['localhost'].__preflight_vms_unchanged | default(false)

- name: Check that the inventory matches the deployment's instances
  ansible.builtin.assert:
    that: __preflight_vm_problems | length == 0
    fail_msg: "{{ __preflight_vm_problems | join('\n') }}"
    quiet: true

- name: Determine the members of each tier
  ansible.builtin.import_tasks: members.yml

- name: Prepare SSH access to the VMs
  ansible.builtin.include_tasks:
    file: host_keys.yml
    apply:
      tags: [always]
  vars:
    __preflight_listed_vms: "{{ __preflight_instances }}"
  when: __preflight_instances | length > 0
