---
- name: Write the management server's systemd units, scripts and directories
  lambdafs.cluster.vm_files:
    files: "{{ __ndb_mgmd_files }}"
  register: __ndb_mgmd_written
  when: __ndb_mgmd_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

- name: Write config.ini unless the cluster already runs with it
  ansible.builtin.include_tasks:
    file: config.yml
    apply:
      tags: [ndb, configure]
  vars:
    __ndb_mgmd_reload: false
  when: __ndb_mgmd_steps.values() is any

- name: Save a copy of the configuration
  ansible.builtin.import_tasks: save_config.yml
