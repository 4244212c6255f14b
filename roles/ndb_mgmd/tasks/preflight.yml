---
- name: Check the settings and the host, and plan the management server
  ansible.builtin.import_tasks: inspect_unit.yml
  vars:
    __ndb_mgmd_preflight: true

- name: Check that the missing packages can be installed
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ _ndb_mgmd_plan.programs }}"
  when: _ndb_mgmd_plan.needs_apt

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
