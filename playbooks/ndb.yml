---
# NDB after its installation
- name: Start
  ansible.builtin.import_playbook: ndb_start.yml

- name: Finish
  ansible.builtin.import_playbook: ndb_finish.yml
