---
- name: Wait until the cluster is active, unless it was when this run asked for it
  lambdafs.cluster.eks_cluster_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ lambdafs_eks_cluster_name }}"]
  register: __aws_eks_state
  until: >-
    __aws_eks_state.clusters | length == 0
    or __aws_eks_state.clusters[0].status not in __aws_eks_under_way or ansible_check_mode
  retries: "{{ __aws_eks_retries }}"
  delay: 5
  when: __aws_eks_was_active | length == 0

- name: Refuse to go on without an active cluster
  ansible.builtin.assert:
    that: __aws_eks_live.status | default('absent') == 'ACTIVE'
    fail_msg: >-
      Found EKS cluster {{ lambdafs_eks_cluster_name }} {{ __aws_eks_live.status | default('absent') }}
      ({{ __aws_eks_live.health.issues | default([]) | map(attribute='message') | join('; ') or 'EKS names no cause' }}),
      expected ACTIVE: run the stage provision, or mend the cause, delete the cluster and run again.
    quiet: true
  when: not ansible_check_mode
