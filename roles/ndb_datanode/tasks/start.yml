---
# Does not wait for the nodes, so other tiers can be configured before finish.yml
- name: Plan the data node unless its plan is current
  ansible.builtin.include_tasks:
    file: inspect_vm.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not (_ndb_datanode_state_is_current | default(false) and _ndb_datanode_plan.is_current | default(false))
  tags: [ndb, configure, service, health]

- name: Gather the cluster state
  ansible.builtin.import_tasks: inspect_cluster.yml
  tags: [ndb, configure, service, health]

- name: End the role if all data nodes are up to date
  ansible.builtin.meta: end_role
  when: _ndb_datanode_steps.values() is not any
  tags: [ndb, service]

- name: Configure the data nodes
  when: inventory_hostname in _ndb_datanode_steps.configure
  tags: [ndb, configure]
  block:
    - name: Prepare the data volume if it is not mounted
      ansible.builtin.include_tasks: volume.yml
      when: _ndb_datanode_plan.volume | length > 0

    - name: Write the data node's systemd unit, scripts and data directory
      lambdafs.cluster._vm_files:
        record: true
        files: "{{ _ndb_datanode_plan.files }}" # __ndb_datanode_files, rendered
      when: _ndb_datanode_plan.files | length > 0

- name: Start the data nodes that are not running
  ansible.builtin.include_tasks:
    file: launch.yml
    apply:
      tags: [ndb, service]
  tags: [ndb, service]
