---
- name: Enable and start the server
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    daemon_reload: true
    enabled: true
    state: started
  when:
    - not __ndb_sql_service.settled
    - not ansible_check_mode or __ndb_sql_service.loaded

- name: Wait until the servers that were started serve
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [ndb, service]
  when: not __ndb_sql_service.running

- name: Restart one server after the other whose settings have changed
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [ndb, service]
  loop: "{{ __ndb_sql_pending }}"
  loop_control:
    loop_var: __ndb_sql_restarted
