---
# What follows preflight and install
- name: Look at this VM and the data nodes', unless this run did
  ansible.builtin.include_tasks:
    file: look.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not __ndb_mgmd_known
  tags: [ndb, configure, service, health]

- name: Configure
  ansible.builtin.import_tasks: configure.yml
  tags: [ndb, configure]

- name: Leave it at that where all servers are what they should be
  ansible.builtin.meta: end_role
  when: __ndb_mgmd_steady
  tags: [ndb, service]

- name: Bring every server to what it should be
  ansible.builtin.include_tasks:
    file: service.yml
    apply:
      tags: [ndb, service]
  tags: [ndb, service]

- name: Health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: not __ndb_mgmd_steady
  tags: [ndb, health]
