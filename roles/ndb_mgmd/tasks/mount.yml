---
- name: Store the management server's configuration cache and logs on the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.data_volume
    tasks_from: mount.yml
  vars:
    _data_volume_directories: "{{ {ndb_mgmd_data_dir: 'ndb-mgmd.service'} }}"
