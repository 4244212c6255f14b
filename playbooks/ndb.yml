---
# Not an entry point, and kept only for compatibility: no playbook of the collection imports it.
# Sets up NDB after its installation
- name: Start NDB
  ansible.builtin.import_playbook: ndb_start.yml

- name: Finish the setup of NDB
  ansible.builtin.import_playbook: ndb_finish.yml
