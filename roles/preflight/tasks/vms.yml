---
# Runs once in a play on localhost:all, so that it also runs with --limit, and delegates to the control node
- name: List the deployment's EC2 instances
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [instances]
  register: _preflight_vms
  connection: local
  delegate_to: localhost
  when: not hostvars['localhost'].__preflight_vms_unchanged | default(false)

- name: Check that the inventory matches the deployment's instances
  ansible.builtin.assert:
    that: __preflight_vm_problems | length == 0
    fail_msg: "{{ __preflight_vm_problems | join('\n') }}"
    quiet: true

# Otherwise each use of these variables would read the variables of all VMs again
- name: Cache the host lists of ZooKeeper and NDB
  ansible.builtin.set_fact:
    __lambdafs_zookeeper_leaving: "{{ __lambdafs_zookeeper_leaving }}"
    __lambdafs_zookeeper_staying: "{{ __lambdafs_zookeeper_staying }}"
    __lambdafs_ndb_mgmd_hosts: "{{ __lambdafs_ndb_mgmd_hosts }}"
    __lambdafs_ndb_datanode_hosts: "{{ __lambdafs_ndb_datanode_hosts }}"
    __lambdafs_ndb_sql_hosts: "{{ __lambdafs_ndb_sql_hosts }}"
  run_once: true

- name: Group the VMs that later plays skip
  ansible.builtin.add_host:
    name: "{{ item.1 }}"
    groups: ["{{ item.0.key }}"]
  loop: "{{ __preflight_left_out | dict2items | subelements('value') }}"
  loop_control:
    label: "{{ item.1 }}"
  changed_when: false

- name: Prepare SSH access to the VMs
  ansible.builtin.include_tasks:
    file: host_keys.yml
    apply:
      tags: [always]
  vars:
    __preflight_listed_vms: "{{ __preflight_instances }}"
  when: __preflight_instances | length > 0
