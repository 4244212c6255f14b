---
# Runs on the control node, as the last step of abandoning an experiment
- name: Check that the experiment's files were deleted
  ansible.builtin.assert:
    that: __experiment_problems | length == 0
    fail_msg: "{{ __experiment_problems | join('; ') }}"
    quiet: true

- name: Finish restoring the deployment
  ansible.builtin.import_tasks: finish.yml

- name: Report that the experiment is abandoned
  ansible.builtin.debug:
    msg: The experiment is abandoned. Its finished runs stay in {{ __experiment_dir }}
  when: not ansible_check_mode
