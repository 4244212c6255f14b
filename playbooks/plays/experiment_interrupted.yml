---
# Turns off the metadata caches that an experiment has left on. The callback running_costs runs this playbook before the
# experiment's process exits, so that process still holds the lock
- name: Check tags and limit
  ansible.builtin.import_playbook: scope.yml
  vars:
    __scope:
      playbook: experiment
      hosts: [localhost]

- name: Load the deployment state
  ansible.builtin.import_playbook: state.yml
  vars:
    state_lock: false

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml
  vars:
    _members_required_tiers: []
    _ssh_access_needs_all_keys: false

- name: Turn off the caches, and fail if one stays on
  ansible.builtin.import_playbook: unfinished.yml
