---
- name: Check the settings, and plan the driver or client
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __driver_vm_preflight: true

- name: Check that the missing software can be installed
  ansible.builtin.include_tasks:
    file: check_installation.yml
    apply:
      tags: [driver, preflight, install, configure, service, health]
  when: not _driver_vm_plan.complete or _driver_vm_plan.problems | length > 0
