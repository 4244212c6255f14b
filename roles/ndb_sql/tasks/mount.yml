---
- name: Store the SQL node's data directory on the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.data_volume
    tasks_from: mount.yml
  vars:
    _data_volume_directories: "{{ {ndb_sql_data_dir | dirname: 'ndb-sql.service'} }}"
