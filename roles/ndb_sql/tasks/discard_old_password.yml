---
# Runs once, because all SQL nodes share the account. Skipped if this run found the account with a single password
- name: Remove the old password from the file system account
  run_once: true
  when: __ndb_sql_password_update.old_valid | default(true) or __ndb_sql_password_update is changed
  block:
    - name: Gather the SQL node state
      ansible.builtin.include_tasks: plan.yml

    - name: Discard the old password
      lambdafs.cluster._ndb_sql_password:
        login_socket: "{{ ndb_sql_socket }}"
        login_timeout: "{{ ndb_sql_start_timeout }}"
        name: "{{ ndb_sql_user }}"
        discard_old: true
      when: _ndb_sql_plan.serves
