---
# Waits for no node: other tiers may be configured before finish.yml
- name: Look at this VM, unless this run did
  ansible.builtin.include_tasks:
    file: look_vm.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not __ndb_datanode_seen
  tags: [ndb, configure, service, health]

- name: Look at the cluster
  ansible.builtin.import_tasks: look_cluster.yml
  tags: [ndb, configure, service, health]

- name: Configure
  ansible.builtin.import_tasks: configure.yml
  tags: [ndb, configure]

- name: Leave it at that where all nodes are what they should be
  ansible.builtin.meta: end_role
  when: __ndb_datanode_steady
  tags: [ndb, service]

- name: Start the nodes that do not run
  ansible.builtin.include_tasks:
    file: launch.yml
    apply:
      tags: [ndb, service]
  tags: [ndb, service]
