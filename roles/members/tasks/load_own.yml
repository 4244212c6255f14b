---
# load.yml for the user's own machines, where the inventory has no surplus hosts
- name: Check the hosts
  ansible.builtin.import_role:
    name: lambdafs.cluster.own_hosts
    tasks_from: load.yml

- name: Record that the hosts are known
  ansible.builtin.set_fact:
    _members_vms:
      resources: "{{ __lambdafs_listed }}"

- name: Determine the members of each tier
  ansible.builtin.import_tasks: select.yml
  vars:
    __members_indexes: "{{ dict.fromkeys(__members_servers, 0) }}"
