---
# Runs on the control node. Hosts get the new key with their configuration, and accept the old key until
# discard_old_key.yml runs
- name: Read the current SSH public key
  ansible.builtin.import_tasks: read_key.yml

- name: Save the old SSH public key so that it can be revoked
  ansible.builtin.copy:
    content: "{{ __driver_vm_public_key.stdout }}\n"
    dest: "{{ __driver_vm_old_key_file }}"
    mode: "0600"

- name: Generate a new SSH key pair
  ansible.builtin.import_tasks: create_key.yml
  vars:
    __driver_vm_regenerate_key: true
