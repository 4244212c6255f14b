---
# Data nodes that are down, as after an interrupted run, start with the new configuration before the rolling restart
- name: Watch the data nodes that are down while the configuration changes
  ansible.builtin.include_tasks:
    file: watch.yml
    apply:
      tags: [ndb, service]
  vars:
    __ndb_datanode_watched_ids: >-
      {{ __ndb_datanode_tier.established_play_ids
         | difference(_ndb_datanode_cluster.nodes | selectattr('state', 'eq', 'started') | map(attribute='id')) }}
  when: _ndb_datanode_steps.wait and _ndb_datanode_cluster.outdated_ids | length > 0

# Also waits for nodes that were already running: if one has failed since, its node group would not survive a restart
- name: Wait for the data nodes to start
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [ndb, service]
  vars:
    _ndb_datanode_awaited_ids: "{{ __ndb_datanode_tier.established_play_ids }}"
  run_once: true
  when: __ndb_datanode_tier.established_play_ids | length > 0

- name: Restart the data nodes whose unit or configuration has changed
  ansible.builtin.import_tasks: restart_rounds.yml

- name: Record the started data nodes
  ansible.builtin.include_tasks:
    file: record_started.yml
    apply:
      tags: [ndb, service]
  when: _ndb_datanode_steps.record | length > 0 or _ndb_datanode_steps.record_on_managers
