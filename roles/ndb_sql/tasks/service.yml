---
- name: Refresh the SQL node state after the changes
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [ndb, service]
  when: __ndb_sql_written is defined and __ndb_sql_written is changed

# A server that fails at every start counts as running most of the time
- name: Inspect the running SQL node
  ansible.builtin.include_tasks:
    file: query.yml
    apply:
      tags: [ndb, service]
  when: _ndb_sql_service.running

- name: Start the SQL nodes that are not running
  ansible.builtin.include_tasks: start.yml
  when: inventory_hostname in __ndb_sql_steps.start

- name: Restart SQL nodes with changed settings, one at a time
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [ndb, service]
  loop: "{{ __ndb_sql_steps.restart }}"
  loop_control:
    loop_var: __ndb_sql_restarted

- name: Create or update the file system account
  ansible.builtin.import_tasks: account.yml
