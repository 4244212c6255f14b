---
# The phases after preflight and install
- name: Gather the SQL node state
  ansible.builtin.import_tasks: inspect.yml
  tags: [ndb, configure, service, health]

- name: Configure the SQL nodes
  ansible.builtin.import_tasks: configure.yml
  tags: [ndb, configure]

- name: Start or restart the SQL nodes
  ansible.builtin.import_tasks: service.yml
  tags: [ndb, service]

- name: Check SQL node health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: __ndb_sql_steps.values() is any
  tags: [ndb, health]
