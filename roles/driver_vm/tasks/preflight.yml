---
- name: Check the settings, and plan the driver or client
  lambdafs.cluster._host_plan:
    name: driver_vm
    check: true
    reuse: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _driver_vm_plan

- name: Check that the missing software can be installed
  ansible.builtin.include_tasks:
    file: _check_installation.yml
    apply:
      tags: [driver, preflight, install, configure, service, health]
  when: not _driver_vm_plan.complete or _driver_vm_plan.problems | length > 0
