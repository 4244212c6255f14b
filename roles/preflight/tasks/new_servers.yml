---
- name: Check the memory and the volume size of new data nodes
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_mgmd
    tasks_from: volume.yml
  vars:
    _ndb_mgmd_vm: "{{ _preflight_account.instance_types[lambdafs_ndb_datanode_instance_type] }}"
    _ndb_mgmd_image: "{{ preflight_images.ndb_datanode_type2 }}"
  when: __preflight_adds_data_nodes and lambdafs_ndb_datanode_instance_type in _preflight_account.instance_types | default({})

- name: Check that ZooKeeper packages exist for the AMI
  ansible.builtin.import_role:
    name: lambdafs.cluster.zookeeper
    tasks_from: image.yml

- name: Check that NDB packages exist for the AMIs
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: image.yml
