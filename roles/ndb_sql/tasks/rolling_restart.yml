---
# Restarts the servers that need it and changes nothing else
- name: Gather the SQL node state
  ansible.builtin.import_tasks: inspect.yml

- name: Check SQL node health before the restart
  ansible.builtin.import_tasks: health.yml

- name: Record whether the SQL node needs a restart
  ansible.builtin.set_fact:
    __ndb_sql_restart_pending: "{{ _ndb_sql_service.restart_reasons | length > 0 }}"

- name: Restart the SQL nodes one at a time
  ansible.builtin.include_tasks: restart.yml
  loop: "{{ __ndb_sql_plan.pending }}"
  loop_control:
    loop_var: __ndb_sql_restarted

- name: Check SQL node health after the restart
  ansible.builtin.import_tasks: health.yml
