---
# Does not wait for the nodes, so other tiers can be configured before finish.yml
- name: Gather the host state if it is not current
  ansible.builtin.include_tasks:
    file: inspect_vm.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not __ndb_datanode_is_inspected
  tags: [ndb, configure, service, health]

- name: Gather the cluster state
  ansible.builtin.import_tasks: inspect_cluster.yml
  tags: [ndb, configure, service, health]

- name: Configure the data nodes
  tags: [ndb, configure]
  block:
    - name: Prepare the data volume if it is not mounted
      ansible.builtin.include_tasks: volume.yml
      when: __ndb_datanode_lacks_volume

    - name: Write the data node's systemd unit, scripts and data directory
      lambdafs.cluster.vm_files:
        files: "{{ __ndb_datanode_files }}"
      register: __ndb_datanode_unit_written
      when: __ndb_datanode_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

- name: End the role if all data nodes are up to date
  ansible.builtin.meta: end_role
  when: _ndb_datanode_steps.values() is not any
  tags: [ndb, service]

- name: Start the data nodes that are not running
  ansible.builtin.include_tasks:
    file: launch.yml
    apply:
      tags: [ndb, service]
  tags: [ndb, service]
