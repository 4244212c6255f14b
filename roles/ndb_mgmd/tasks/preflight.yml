---
- name: Check hosts and installation
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ __ndb_mgmd_programs }}"
    __ndb_common_units: "{{ __ndb_mgmd_units }}"
    __ndb_common_files: "{{ __ndb_mgmd_files }}"

- name: Look at the data nodes' VMs
  ansible.builtin.import_tasks: look_data_nodes.yml

# Nothing is written here: what the running cluster cannot take is refused before the first change
- name: Check that the cluster can take the configuration
  ansible.builtin.import_tasks: config.yml
  vars:
    __ndb_mgmd_reload: true
    __ndb_mgmd_check: true
  check_mode: true
  diff: false
