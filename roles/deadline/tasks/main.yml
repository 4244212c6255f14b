---
- name: Check the deadline
  lambdafs.cluster._deadline:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    operation: plan
    stop_after: "{{ lambdafs_stop_after | lambdafs.cluster._or_empty }}"
    datanode_type: "{{ lambdafs_ndb_datanode_instance_type if lambdafs_ndb_datanode_count | int > 0 else '' }}"
    tags: "{{ __lambdafs_tags }}"
    timeout: "{{ lambdafs_instance_timeout }}"
  register: _deadline_plan

- name: Arm or remove the deadline
  ansible.builtin.include_tasks: "{{ _deadline_plan.action }}.yml"
  when: _deadline_plan.action != 'none' and ansible_run_tags | list != ['preflight']
