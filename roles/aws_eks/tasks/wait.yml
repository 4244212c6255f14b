---
- name: Wait until the EKS cluster is active
  lambdafs.cluster.eks_cluster_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ lambdafs_eks_cluster_name }}"]
  register: __aws_eks_state
  until: >-
    __aws_eks_state.clusters | length == 0
    or __aws_eks_state.clusters[0].status not in __aws_eks_in_progress or ansible_check_mode
  retries: "{{ __aws_eks_retries }}"
  delay: 5
  when: __aws_eks_was_active | length == 0

- name: Check that the EKS cluster became active
  ansible.builtin.assert:
    that: __aws_eks_live.status | default('absent') == 'ACTIVE'
    fail_msg: >-
      Found EKS cluster {{ lambdafs_eks_cluster_name }} {{ __aws_eks_live.status | default('absent') }}
      ({{ __aws_eks_live.health.issues | default([]) | map(attribute='message') | join('; ') or 'no reason given' }}),
      expected ACTIVE: fix the cause and run site.yml, which creates a missing cluster and replaces a failed one.
    quiet: true
  when: not ansible_check_mode
