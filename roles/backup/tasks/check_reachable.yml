---
# An unreachable host would end the run without its rescue section, so the task before this one ignores that
- name: Check that the VM was reached
  ansible.builtin.assert:
    that: __backup_step is not unreachable and __backup_step.results | default([]) | select('unreachable') | length == 0
    fail_msg: "A VM was unreachable in the last task, expected SSH to work: check the VM"
    quiet: true
