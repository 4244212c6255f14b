---
# After the roles aws_compute and aws_scaling
- name: Keep in mind whether the VMs are those that this run began with
  ansible.builtin.set_fact:
    __preflight_vms_unchanged: "{{ __preflight_vms_left_alone and __preflight_inventory_is_current }}"

- name: Leave it at that where they are
  ansible.builtin.meta: end_role
  when: __preflight_vms_unchanged

- name: Read the inventory again
  ansible.builtin.meta: refresh_inventory
