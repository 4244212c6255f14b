---
- name: Record the sizing, except the values that may still be rejected
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: sizing.yml
  vars:
    _state_sizing_stage: compute
    _state_sizing_pending: >-
      {{ __lambdafs_vm_tiers
         | lambdafs.cluster._pending_sizing(__aws_compute_listed, __aws_compute_checked, __aws_compute_unmodified) }}
