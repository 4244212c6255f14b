---
- name: Inspect the data of the started nodes
  ansible.builtin.import_tasks: inspect_vm.yml

- name: Record the started node IDs on the data nodes
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ __ndb_datanode_tier.records[inventory_hostname] | lambdafs.cluster._ndb_known_files(ndb_datanode_known_file) }}"

- name: Record the started node IDs on the management servers
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ __ndb_datanode_tier.known_ids | lambdafs.cluster._ndb_known_files(ndb_datanode_known_file) }}"
  delegate_to: "{{ item }}"
  loop: "{{ ndb_common_mgmd_hosts }}"
  run_once: true
