---
# Runs on a driver. The files would use NDB's memory, and enlarge the namespace of the other file system
- name: Stop the benchmark of an interrupted experiment
  ansible.builtin.import_tasks: stop_units.yml
  vars:
    __experiment_unit_hosts: "{{ [inventory_hostname] + groups['client_' ~ driver_vm_system] | default([]) }}"

- name: Delete the experiment's directory
  ansible.builtin.import_tasks: workspace.yml
  vars:
    __experiment_workspace_state: absent
