---
- name: Enable and start the SQL node
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    daemon_reload: true
    enabled: true
    state: started
  when:
    - inventory_hostname in __ndb_sql_steps.start
    - not ansible_check_mode or _ndb_sql_plan.service.loaded

- name: Wait for the newly started SQL nodes
  ansible.builtin.include_tasks: wait.yml
  when: inventory_hostname in __ndb_sql_steps.start and not _ndb_sql_plan.service.running

- name: Give running SQL nodes time to connect to all data nodes
  ansible.builtin.include_tasks: reconnect.yml
  when: __ndb_sql_steps.reconnect | length > 0

- name: Restart SQL nodes that have changed settings or stay disconnected, one at a time
  ansible.builtin.include_tasks: restart.yml
  loop: "{{ __ndb_sql_steps.restart }}"
  loop_control:
    loop_var: __ndb_sql_restarted
