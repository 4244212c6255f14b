---
# Alias of a released entry point
- name: Run the entry point inspect_password
  ansible.builtin.import_tasks: inspect_password.yml
