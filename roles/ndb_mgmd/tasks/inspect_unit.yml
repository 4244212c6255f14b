---
- name: Plan the management server
  lambdafs.cluster._host_plan:
    name: ndb_mgmd
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _ndb_mgmd_plan
