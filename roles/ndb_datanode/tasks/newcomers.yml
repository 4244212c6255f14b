---
# Alias of a released entry point
- name: Run the entry point new_nodes
  ansible.builtin.import_tasks: new_nodes.yml
