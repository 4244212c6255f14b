---
# Alias of a released entry point
- name: Run the entry point skip_unchanged
  ansible.builtin.import_tasks: skip_unchanged.yml
