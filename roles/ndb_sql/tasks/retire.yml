---
# Stops the SQL node on a host that should no longer run one
- name: Gather the SQL node state
  ansible.builtin.import_tasks: plan.yml

- name: Stop and disable the SQL node
  ansible.builtin.systemd_service:
    name: ndb-sql.service
    enabled: false
    state: stopped
  when: _ndb_sql_plan.service.loaded
