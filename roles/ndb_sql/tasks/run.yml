---
# The phases after preflight and install
- name: Gather the SQL node state
  ansible.builtin.import_tasks: plan.yml
  tags: [ndb, configure, service, health]

- name: Configure the SQL node unless it is running and up to date
  ansible.builtin.include_tasks:
    file: configure.yml
    apply:
      tags: [ndb, configure]
  when: not _ndb_sql_plan.is_configured
  tags: [ndb, configure]

# systemd mostly reports a server that fails at every start as running. A missing connection makes a step pending
- name: Check the health of a running SQL node
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, service, health]
  vars:
    __ndb_sql_may_be_disconnected: true
  when: _ndb_sql_plan.service.running
  tags: [ndb, service, health]

- name: Run the SQL nodes
  tags: [ndb, service]
  block:
    - name: Start or restart the SQL nodes as needed
      ansible.builtin.include_tasks: service.yml
      when: __ndb_sql_steps.values() is any

    - name: Create or update the file system account
      ansible.builtin.import_tasks: account.yml

- name: Check SQL node health again if a step was pending
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: __ndb_sql_steps.values() is any
  tags: [ndb, health]
