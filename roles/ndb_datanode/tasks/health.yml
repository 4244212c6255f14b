---
# wait.yml is included, not imported, because a skipped wait would overwrite the cluster status that later plays read
- name: Wait for the data nodes to start
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [ndb, health]
  run_once: true
  vars:
    _ndb_datanode_awaited_ids: "{{ __ndb_datanode_tier.established_play_ids }}"
  when: __ndb_datanode_tier.established_play_ids | length > 0
