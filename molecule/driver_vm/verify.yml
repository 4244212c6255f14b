---
- name: Both systems are configured by the inventory
  ansible.builtin.import_playbook: verify/configured.yml

- name: Drivers reach the other VMs
  ansible.builtin.import_playbook: verify/ssh_access.yml

- name: Invalid requests are rejected
  ansible.builtin.import_playbook: verify/rejected.yml

- name: A second archive replaces the first
  ansible.builtin.import_playbook: verify/upgraded.yml

- name: Nothing else has failed
  ansible.builtin.import_playbook: ../resources/journals.yml
