---
- name: Restart the SQL node
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    state: restarted
  when: inventory_hostname == __ndb_sql_restarted

- name: Wait for the restarted SQL node
  ansible.builtin.include_tasks: health.yml
  when: inventory_hostname == __ndb_sql_restarted
