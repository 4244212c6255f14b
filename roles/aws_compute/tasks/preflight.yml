---
- name: List the deployment's VMs and where they belong
  lambdafs.cluster.aws_deployment_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    # The first listing leaves out what the role preflight has just seen
    kinds: >-
      {{ ['instances', 'subnets', 'security_groups', 'key_pairs']
         | difference(__lambdafs_listed if __aws_compute_found is undefined else []) }}
  register: __aws_compute_found

- name: Refuse what contradicts the live VMs
  ansible.builtin.assert:
    that: __aws_compute_plan.problems | length == 0
    fail_msg: "{{ __aws_compute_plan.problems | join('\n') }}"
    quiet: true
