---
- name: Inspect the host
  ansible.builtin.import_tasks: inspect.yml
  tags: [driver, health]

- name: Check the NameNode's health
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]
