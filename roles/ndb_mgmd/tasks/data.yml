---
# A stopped management server may have lost its configuration. Data nodes that have data must not be mistaken for new ones
- name: Check which data nodes have data on disk
  lambdafs.cluster._ndb_datanode_info:
    node_id: "{{ item.id }}"
    data_dir: "{{ ndb_common_datanode_data_dir }}"
    known_file: /nonexistent
    device: "{{ hostvars[item.name].ndb_datanode_data_device | default('') | lambdafs.cluster._or_empty }}"
    attachments: "{{ hostvars[item.name].ec2_block_device_mappings | default([]) }}"
  register: __ndb_mgmd_data
  delegate_to: "{{ item.name }}"
  loop: "{{ _ndb_common_nodes | selectattr('kind', '==', 'datanode') }}"
  loop_control:
    label: "{{ item.name }}"
