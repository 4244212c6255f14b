---
- name: Plan the installation of NDB
  lambdafs.cluster._host_plan:
    name: ndb_common
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _ndb_common_plan
