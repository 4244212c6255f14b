---
- name: Check the settings and the host, and plan the data node
  lambdafs.cluster._host_plan:
    name: ndb_datanode
    check: true
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _ndb_datanode_plan

- name: Check that the missing packages can be installed
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ _ndb_datanode_plan.programs }}"
  when: _ndb_datanode_plan.needs_apt
