---
- name: Check the settings and the host, and plan the data node
  ansible.builtin.import_tasks: inspect_vm.yml
  vars:
    __ndb_datanode_preflight: true

- name: Check that the missing packages can be installed
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ _ndb_datanode_plan.programs }}"
  when: _ndb_datanode_plan.needs_apt
