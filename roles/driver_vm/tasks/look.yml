---
# Alias of a released entry point
- name: Run the entry point inspect
  ansible.builtin.import_tasks: inspect.yml
