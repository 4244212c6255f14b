---
# Loads into the databases whose names start with __backup_prefix
- name: Load and compare the rows
  connection: ssh
  become: true
  block:
    - name: Drop the databases and create empty tables
      lambdafs.cluster._ndb_tables:
        state: bare
        prefix: "{{ __backup_prefix }}"
        databases: "{{ _backup_source.ndb.databases }}"
        tables: "{{ _backup_source.ndb.tables }}"
        note: "{{ __backup_note | to_json }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        job: "{{ __backup_run }}-tables"
      delegate_to: "{{ __backup_sql.host }}"

    # Starts all data nodes, then waits for each
    - name: Load the rows
      lambdafs.cluster._ndb_restore_part:
        state: loaded
        id: "{{ _backup_source.ndb.id }}"
        data_dir: "{{ item.1.data_dir }}"
        files: "{{ item.1.files }}"
        program: "{{ hostvars[item.1.host].__backup_program }}"
        connectstring: "{{ __backup_sql.connectstring }}"
        databases: "{{ _backup_source.ndb.databases | list }}"
        prefix: "{{ __backup_prefix }}"
        job: "{{ __backup_run }}-load"
        wait: "{{ item.0 }}"
      delegate_to: "{{ item.1.host }}"
      loop: "{{ [false, true] | product(_backup_source.shares) }}"
      loop_control:
        label: "{{ item.1.host }}"

    - name: Add the keys and compare every table with the backup
      lambdafs.cluster._ndb_tables:
        state: verified
        prefix: "{{ __backup_prefix }}"
        databases: "{{ _backup_source.ndb.databases }}"
        tables: "{{ _backup_source.ndb.tables }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        job: "{{ __backup_run }}-compare"
      delegate_to: "{{ __backup_sql.host }}"
      register: __backup_compared

- name: Report the result of the table comparison
  ansible.builtin.debug:
    msg: "{{ __backup_compared.summary }}"
  when: not ansible_check_mode
