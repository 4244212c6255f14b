---
# Alias of a released entry point
- name: Run the entry point inspect_certificate
  ansible.builtin.import_tasks: inspect_certificate.yml
