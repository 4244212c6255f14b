---
- name: Read the record of started data nodes from the management servers
  lambdafs.cluster._ndb_datanode_info:
    data_dir: "{{ ndb_common_datanode_data_dir }}"
    known_file: "{{ ndb_datanode_known_file }}"
    device: ""
  delegate_to: "{{ item }}"
  loop: "{{ ndb_common_mgmd_hosts }}"
  register: __ndb_datanode_manager_disks
  run_once: true

- name: Query the NDB cluster status
  lambdafs.cluster.ndb_cluster_info:
    connectstring: "{{ _ndb_common_connectstring }}"
    generations: true
  register: _ndb_datanode_cluster
  run_once: true
