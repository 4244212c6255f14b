---
# Runs before main.yml in a play with many clients. After two module calls, the play ends for hosts that are up to date
- name: Validate the driver and client settings
  ansible.builtin.import_tasks: check_settings.yml
  run_once: true

- name: Read the deployment's SSH public key
  ansible.builtin.import_tasks: read_key.yml
  connection: local
  delegate_to: localhost
  become: false
  run_once: true

- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect_vm.yml

- name: Check the client's configuration for drift
  ansible.builtin.import_tasks: inspect_files.yml
  when: not __driver_vm_is_driver

- name: Skip clients that are up to date
  ansible.builtin.meta: end_host
  when: __driver_vm_steps.values() is not any
