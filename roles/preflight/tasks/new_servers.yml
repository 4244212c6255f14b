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

# The answer only selects the advice for missing software, and an account may be denied access to this region
- name: Check whether upstream's AMIs are visible
  amazon.aws.ec2_ami_info:
    region: us-east-1
    image_ids: "{{ _preflight_software_images }}"
    aws_config:
      connect_timeout: 5
      retries: {max_attempts: 1}
  register: __preflight_published
  failed_when: false
  when:
    - preflight_check_software | bool and lambdafs_ndb_mgmd_count | int > 0 and not lambdafs_software
    - preflight_images.driver_lambdafs.id not in _preflight_software_images
