---
- name: Record the started node IDs on the data nodes
  lambdafs.cluster.vm_files:
    record: true
    files: "{{ __ndb_datanode_known_files }}"

- name: Record the started node IDs on the management servers
  lambdafs.cluster.vm_files:
    record: true
    files: "{{ __ndb_datanode_known_files }}"
  delegate_to: "{{ item }}"
  loop: "{{ ndb_common_mgmd_hosts }}"
  run_once: true
