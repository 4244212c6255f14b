---
# Runs after the aws_compute and aws_scaling roles
- name: Record whether this run changed any VMs
  ansible.builtin.set_fact:
    __members_vms_unchanged: "{{ __members_no_vm_changes and __members_inventory_is_current }}"
    _members_new_ids: "{{ _aws_compute_new_ids | default([]) + __members_scaled_ids }}"
    __members_attempts: 0

- name: Skip the inventory refresh if no VMs changed
  ansible.builtin.meta: end_role
  when: __members_vms_unchanged

- name: Refresh the inventory
  ansible.builtin.include_tasks: inventory.yml

- name: Update the SSH configuration
  ansible.builtin.include_role:
    name: lambdafs.cluster.ssh_access
    tasks_from: config.yml
