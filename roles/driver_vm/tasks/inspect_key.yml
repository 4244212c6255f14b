---
# Runs on the control node
- name: Check whether the deployment's SSH key pair exists
  ansible.builtin.stat:
    path: "{{ __driver_vm_ssh_key }}"
    get_checksum: false
  register: _driver_vm_key_stat
