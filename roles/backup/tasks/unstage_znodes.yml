---
- name: Remove the file of znodes from the VM
  ansible.builtin.file:
    path: "{{ __backup_znodes_file }}"
    state: absent
  check_mode: false
  changed_when: false
  diff: false
