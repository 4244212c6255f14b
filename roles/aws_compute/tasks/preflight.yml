---
- name: List the deployment's VMs, volumes, network and key pairs
  lambdafs.cluster.aws_deployment_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    # The first listing skips the kinds that the preflight role has just listed
    kinds: >-
      {{ ['instances', 'volumes', 'subnets', 'security_groups', 'key_pairs']
         | difference(__lambdafs_listed if _aws_compute_found is undefined else []) }}
  register: _aws_compute_found

- name: Check whether a missing VM only has edited tags
  ansible.builtin.include_tasks:
    file: tag_drift.yml
    apply:
      tags: [compute, preflight]
  when:
    - __aws_compute_security_group_id != __aws_compute_placeholder_id and __aws_compute_drift is not defined
    - _aws_compute_plan.create | length > 0

- name: Check the settings against the existing VMs
  ansible.builtin.assert:
    that: __aws_compute_problems | length == 0
    fail_msg: "{{ __aws_compute_problems | join('\n') }}"
    quiet: true
  vars:
    __aws_compute_problems: >-
      {{ __aws_compute_drift.problems | default([]) + _aws_compute_plan.problems + __aws_compute_volume_plan.problems }}

- name: Check that stopped data nodes can start on their new instance type
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_mgmd
    tasks_from: check_stopped_resize.yml
    apply:
      tags: [compute, preflight]
  vars:
    _ndb_mgmd_vm: "{{ _preflight_account.instance_types[lambdafs_ndb_datanode_instance_type] }}"
  when:
    - confirm_resize | default('') == lambdafs_cluster_name
    - __aws_compute_data_nodes | selectattr('id', 'in', _aws_compute_plan.start) | length > 0
