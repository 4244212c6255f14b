---
# Restarts the servers that need it and changes nothing else
- name: Gather the SQL node state
  ansible.builtin.import_tasks: plan.yml

- name: Check SQL node health before the restart
  ansible.builtin.import_tasks: health.yml

- name: Restart the SQL nodes one at a time
  ansible.builtin.include_tasks: restart.yml
  loop: "{{ __ndb_sql_tier.outdated }}"
  loop_control:
    loop_var: __ndb_sql_restarted

- name: Check SQL node health after the restart
  ansible.builtin.import_tasks: health.yml
