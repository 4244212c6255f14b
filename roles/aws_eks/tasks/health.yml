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
    __aws_eks_addon_health.awaited | length == 0
    or ansible_check_mode or __aws_eks_addon_states.attempts | default(0) >= __aws_eks_retries
  retries: "{{ __aws_eks_retries }}"
  delay: 5

- name: Wait for the pods of degraded add-ons, whose status in EKS lags
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    api_version: apps/v1
    kind: "{{ item.kind }}"
    namespace: kube-system
    name: "{{ item.name }}"
  loop: "{{ [] if ansible_check_mode else __aws_eks_addon_health.workloads }}"
  loop_control:
    label: "{{ item.name }}"
    break_when: __aws_eks_workload.attempts | default(0) >= __aws_eks_retries
  register: __aws_eks_workload
  until: >-
    __aws_eks_workload | combine({'item': item}) | lambdafs.cluster._workload_problem | length == 0
    or __aws_eks_workload.attempts | default(0) >= __aws_eks_retries
  retries: "{{ __aws_eks_retries }}"
  delay: 5

- name: Check that the add-ons are healthy
  ansible.builtin.assert:
    that: __aws_eks_problems | length == 0
    fail_msg: "{{ __aws_eks_problems | join('\n') }}"
    quiet: true
  vars:
    __aws_eks_problems: >-
      {{ __aws_eks_addon_health.problems
         + __aws_eks_workload.results | map('lambdafs.cluster._workload_problem', __lambdafs_kubeconfig) | select }}
  when: not ansible_check_mode
