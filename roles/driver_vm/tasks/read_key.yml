---
# Runs on the control node
- name: Read the deployment's SSH public key
  ansible.builtin.command:
    argv: [ssh-keygen, -y, -f, "{{ __driver_vm_ssh_key }}"]
  register: __driver_vm_public_key
  changed_when: false
  check_mode: false
  when: __driver_vm_ssh_key is exists
