---
- name: Store the SQL node's data directory on the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: data_volume.yml
  vars:
    _settings_directories: "{{ {ndb_sql_data_dir | dirname: 'ndb-sql.service'} }}"
