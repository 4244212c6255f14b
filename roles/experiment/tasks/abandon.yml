---
# Runs on the control node. The VMs go first, because they are billed even if a later step fails
- name: Determine the state to restore
  ansible.builtin.import_tasks: original_state.yml

- name: Report that there is nothing to abandon
  ansible.builtin.debug:
    msg: Found no unfinished experiment, so nothing is changed
  when: not _experiment_interrupted

- name: Remove the VMs that the experiment has added
  ansible.builtin.include_tasks: scale.yml
  vars:
    __experiment_sizes: "{{ __experiment_groups }}"
  when: _experiment_interrupted
