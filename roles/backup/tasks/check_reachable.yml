---
# The caller's previous task sets ignore_unreachable, because an unreachable host would skip the rescue section. This task turns
# that result into an ordinary failure
- name: Check that the VM was reached
  ansible.builtin.assert:
    that: __backup_step is not unreachable and __backup_step.results | default([]) | select('unreachable') | length == 0
    fail_msg: "A VM was unreachable in the last task, expected SSH to work: check the VM"
    quiet: true
