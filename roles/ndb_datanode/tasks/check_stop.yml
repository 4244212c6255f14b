---
# Runs before the instance is stopped. A play that ignores unreachable hosts must test `_ndb_datanode_plan is unreachable`
- name: Gather the host's disks and memory
  lambdafs.cluster._host_plan:
    name: ndb_datanode
    render: false
    files: "{{ __ndb_datanode_files }}"
    inputs:
      upgrading: "{{ _ndb_common_upgrading }}"
      peer_plans: "{{ _ndb_common_plan_names }}"
  register: _ndb_datanode_plan

- name: Check that the data is not on an instance store
  ansible.builtin.assert:
    that: not _ndb_datanode_plan.server.data_node.temporary
    fail_msg: >-
      {{ inventory_hostname }} has NDB's data on an instance store, which a stop of the VM erases; expected an EBS
      volume: see docs/ndb.md for how to move it.
    quiet: true
  when: _ndb_datanode_plan is not unreachable
