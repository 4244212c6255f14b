---
# The phases after preflight and install
- name: Inspect the host
  ansible.builtin.import_tasks: inspect.yml
  tags: [driver, configure, service, health]

- name: Configure the NameNode
  ansible.builtin.import_tasks: configure.yml
  tags: [driver, configure]

- name: Start or restart the NameNode
  ansible.builtin.import_tasks: service.yml
  tags: [driver, service]

- name: Check the NameNode's health
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]
