---
- name: Store the management server's configuration cache and logs on the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: data_volume.yml
  vars:
    _settings_directories: "{{ {ndb_mgmd_data_dir: 'ndb-mgmd.service'} }}"
