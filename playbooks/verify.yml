---
- name: Check tags and limit
  ansible.builtin.import_playbook: _scope.yml
  vars:
    __scope:
      playbook: verify
      whole: verify
      parts: &tiers [zookeeper, ndb, eks, openwhisk, driver]
      skippable: *tiers
      internal: [health, namenodes]

- name: Load the deployment state unless this run already has
  ansible.builtin.import_playbook: state.yml
  vars:
    state_lock: false
  when: _preflight_vms is not defined

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: _unfinished.yml
  when: __scope_nested is not defined

- name: Verify each tier
  ansible.builtin.import_playbook: _checks.yml
