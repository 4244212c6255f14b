---
# Not an entry point: the playbooks that the README lists import this file
# Sets up NDB after its installation
- name: Start NDB
  ansible.builtin.import_playbook: ndb_start.yml

- name: Finish the setup of NDB
  ansible.builtin.import_playbook: ndb_finish.yml
