---
- name: Verify each database
  ansible.builtin.include_tasks:
    file: verify_database.yml
    apply:
      tags: [ndb, health]
  loop: "{{ _ndb_sql_databases }}"
  loop_control:
    loop_var: __ndb_sql_checked
  tags: [ndb, health]
