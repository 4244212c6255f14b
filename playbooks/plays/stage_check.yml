---
- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: cost_report.yml

- name: Run the preflight checks
  ansible.builtin.import_playbook: preflight.yml

- name: Load the deployment state
  ansible.builtin.import_playbook: state.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: unfinished.yml
  vars:
    _state_checkpoint: first
