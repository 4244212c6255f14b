---
- name: Generate a name prefix for this run's background jobs and temporary files
  ansible.builtin.set_fact:
    __backup_run: "{{ (2**62) | random }}"
