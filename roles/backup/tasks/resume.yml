---
- name: Finish the database
  connection: ssh
  delegate_to: "{{ __backup_sql.host }}"
  become: true
  block:
    - name: Clear the restore-in-progress marker
      lambdafs.cluster._ndb_tables:
        state: finished
        databases: "{{ _backup_source.ndb.databases }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        job: "{{ __backup_run }}-finish"

    - name: Bring the schema up to date
      lambdafs.cluster.ndb_schema:
        login_socket: "{{ backup_ndb_sql_socket }}"
        database: "{{ item }}"
        deployments: "{{ __backup_sql.deployments }}"
        on_drift: "{{ __backup_sql.on_drift }}"
      loop: "{{ __backup_sql.databases }}"
      ignore_unreachable: true
      register: __backup_step
      when: not ansible_check_mode

- name: Check that the SQL node was reached
  ansible.builtin.import_tasks: check_reachable.yml

- name: Unblock the NameNodes
  ansible.builtin.import_tasks: unblock_namenodes.yml
