---
- name: Enable and start the SQL node
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    daemon_reload: true
    enabled: true
    state: started
  when: not ansible_check_mode or _ndb_sql_service.loaded

- name: Wait for the newly started SQL nodes
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [ndb, service]
  when: not _ndb_sql_service.running
