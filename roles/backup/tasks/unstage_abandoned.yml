---
# A restore that was killed before the drop, or a drill that was killed, has left its parts on the data nodes
- name: Query the database for an interrupted restore
  lambdafs.cluster.ndb_tables_info:
    login_socket: "{{ backup_ndb_sql_socket }}"
    databases: [lambdafs_restore] # has no tables to count
  connection: ssh
  delegate_to: "{{ __backup_sql.host }}"
  become: true
  register: __backup_marker

- name: Remove staged parts that no restore needs
  ansible.builtin.include_tasks: unstage.yml
  when: not __backup_marker.restoring
