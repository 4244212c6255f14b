---
# Runs before main.yml in a play with many clients. After two module calls, the play ends for hosts that are up to date
- name: Read the deployment's SSH public key
  ansible.builtin.import_tasks: read_key.yml
  connection: local
  delegate_to: localhost
  become: false
  run_once: true

- name: Check the settings, and plan the client
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __driver_vm_preflight: true
    __driver_vm_earlier_plan: {}

- name: Check the client's configuration for drift
  ansible.builtin.import_tasks: inspect_files.yml
  when: not _driver_vm_plan.is_driver

- name: Skip clients that are up to date
  ansible.builtin.meta: end_host
  when: __driver_vm_steps.values() is not any
