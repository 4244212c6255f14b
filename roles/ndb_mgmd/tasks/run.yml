---
# The phases after preflight and install
- name: Gather the host states if they are not current
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not __ndb_mgmd_is_inspected
  tags: [ndb, configure, service, health]

- name: Configure the management servers
  ansible.builtin.import_tasks: configure.yml
  tags: [ndb, configure]

- name: End the role if all management servers are up to date
  ansible.builtin.meta: end_role
  when: __ndb_mgmd_steps.values() is not any
  tags: [ndb, service]

- name: Start, reload or restart the management servers as needed
  ansible.builtin.include_tasks:
    file: service.yml
    apply:
      tags: [ndb, service]
  tags: [ndb, service]

- name: Check management server health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: __ndb_mgmd_steps.values() is any
  tags: [ndb, health]
