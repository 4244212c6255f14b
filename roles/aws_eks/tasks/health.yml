---
- name: Wait for the node groups
  ansible.builtin.import_tasks: group_health.yml
  vars:
    __aws_eks_awaited: "{{ __aws_eks_groups | map(attribute='name') }}"

- name: Wait until the add-ons are active
  lambdafs.cluster.eks_addon_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    names: "{{ __aws_eks_addons | list }}"
  register: __aws_eks_addon_states
  until: >-
    __aws_eks_addon_states.addons | selectattr('status', 'in', __aws_eks_in_progress + ['DEGRADED']) | length == 0
    or ansible_check_mode
  retries: "{{ __aws_eks_retries }}"
  delay: 5

- name: Check that the add-ons are healthy
  ansible.builtin.assert:
    that: __aws_eks_problems | length == 0
    fail_msg: "{{ __aws_eks_problems | join('\n') }}"
    quiet: true
  vars:
    __aws_eks_problems: "{{ [] | lambdafs.cluster.eks_problems(__aws_eks_addon_states.addons, [], __aws_eks_addons | list) }}"
  when: not ansible_check_mode
