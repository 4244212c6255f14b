---
- name: List the instances and their kinds of storage
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [instances]
    instance_stores: true
  register: __stop_listed
- name: Select the data nodes that have to be inspected over SSH
  ansible.builtin.set_fact:
    __stop_unsure: >-
      {{ __stop_listed.resources.instances | lambdafs.cluster._instances_of(['NDB_DataNodeVM'])
         | selectattr('state', 'in', ['pending', 'running']) | selectattr('has_instance_store') }}
- name: Add VMs with an edited Component tag to the group of data nodes
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: [ndb_datanode]
  loop: "{{ __stop_unsure | map(attribute='name') | intersect(groups['all']) | difference(__lambdafs_ndb_datanode_hosts) }}"
  changed_when: false
- name: Prepare SSH access to the data nodes
  ansible.builtin.import_role:
    name: lambdafs.cluster.ssh_access
  vars:
    _ssh_access_needs_all_keys: false
  when: __stop_unsure | length > 0
