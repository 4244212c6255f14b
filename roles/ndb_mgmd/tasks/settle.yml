---
# Alias of a released entry point
- name: Run the entry point record_node_groups
  ansible.builtin.import_tasks: record_node_groups.yml
