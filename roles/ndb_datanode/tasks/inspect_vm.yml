---
- name: Plan the data node
  lambdafs.cluster._host_plan:
    name: ndb_datanode
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _ndb_datanode_plan
