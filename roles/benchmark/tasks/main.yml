---
- name: Check the benchmark settings
  ansible.builtin.import_tasks: preflight.yml
  tags: [driver, preflight]

- name: Configure the benchmark utility
  ansible.builtin.import_tasks: configure.yml
  tags: [driver, configure]
