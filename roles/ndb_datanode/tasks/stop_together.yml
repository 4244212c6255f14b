---
# The first half of a system restart, which ndb_mgmd_confirm_restart has allowed. A node keeps dialing the addresses that it
# was started with, so it would never connect to a peer or a management server that has moved
- name: Require that every data node can be started again
  lambdafs.cluster._guard:
    name: data directory
    state: required
    hosts: "{{ __ndb_datanode_tier.hosts }}"
    action: restart all data nodes together
  run_once: true

- name: Connect the data nodes to a management server that has moved
  ansible.builtin.include_tasks:
    file: redirect.yml
    apply:
      tags: [ndb, service]
  when: __ndb_datanode_tier.unmanaged | length > 0 and not ansible_check_mode

- name: Stop the data node for a system restart
  ansible.builtin.systemd_service:
    name: ndb-datanode.service
    state: stopped
  when: inventory_hostname in _ndb_datanode_steps.stop

- name: Gather host and cluster state after the stop
  ansible.builtin.import_tasks: inspect.yml
