---
# For the node groups in __aws_eks_awaited. Add-ons and nodes of a failed one would be awaited in vain
- name: Wait until the node groups are active
  lambdafs.cluster.eks_nodegroup_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    names: "{{ __aws_eks_groups | map(attribute='name') }}"
  register: __aws_eks_group_states
  until: >-
    __aws_eks_group_states.nodegroups | selectattr('status', 'in', __aws_eks_in_progress) | length == 0
    or ansible_check_mode or __aws_eks_group_states.attempts | default(0) >= __aws_eks_retries
  retries: "{{ __aws_eks_retries }}"
  delay: 5

- name: Check that the node groups are healthy
  ansible.builtin.assert:
    that: __aws_eks_problems | length == 0
    fail_msg: "{{ __aws_eks_problems | join('\n') }}"
    quiet: true
  vars:
    __aws_eks_problems: "{{ __aws_eks_group_states.nodegroups | lambdafs.cluster.eks_problems([], __aws_eks_awaited, []) }}"
  when: not ansible_check_mode
