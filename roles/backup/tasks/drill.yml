---
# On the control node
- name: Restore into scratch databases next to the live ones
  vars:
    __backup_prefix: "{{ __backup_drill_prefix }}"
  block:
    - name: Stage the parts
      ansible.builtin.import_tasks: stage.yml
    - name: Load and compare the rows
      ansible.builtin.import_tasks: load.yml
  always:
    # The parts are removed before the databases, because that also stops an ndb_restore that is still loading
    - name: Remove the staged parts
      ansible.builtin.import_tasks: unstage.yml
    - name: Drop the scratch databases of the restore drill
      lambdafs.cluster._ndb_tables:
        state: absent
        prefix: "{{ __backup_drill_prefix }}"
        databases: "{{ _backup_source.ndb.databases }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        job: "{{ __backup_run }}-drop-drill"
      connection: ssh
      delegate_to: "{{ __backup_sql.host }}"
      become: true
