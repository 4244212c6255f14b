---
- name: Run the common NDB preflight checks
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ __ndb_mgmd_programs }}"
    _ndb_common_units: "{{ __ndb_mgmd_units }}"
    _ndb_common_files: "{{ __ndb_mgmd_files }}"

- name: Check that no unmanaged management server is running
  ansible.builtin.assert:
    that: __ndb_mgmd_foreign | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __ndb_mgmd_foreign }}"
    quiet: true
  vars:
    __ndb_mgmd_foreign: >-
      {{ _ndb_common_server.processes | lambdafs.cluster.ndb_foreign_server('ndb-mgmd.service', ndb_common_mgmd_port) }}

- name: Check the directories of the management server
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: directories.yml
  vars:
    _ndb_common_directories:
      - {setting: ndb_mgmd_conf_dir, path: "{{ ndb_mgmd_conf_dir }}", markers: [config.ini]}
      - {setting: ndb_mgmd_data_dir, path: "{{ ndb_mgmd_data_dir }}", markers: [config.ini, "ndb_[0-9]*"]}
  when: __ndb_mgmd_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

- name: Gather the state of the data node hosts
  ansible.builtin.import_tasks: inspect_data_nodes.yml

# Writes nothing: a configuration that the running cluster cannot accept fails before the first change
- name: Check that the configuration can be applied to the cluster
  ansible.builtin.import_tasks: config.yml
  vars:
    __ndb_mgmd_reload: true
    __ndb_mgmd_check: true
  check_mode: true
  diff: false
