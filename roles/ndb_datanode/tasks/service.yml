---
# Also for those that were: a node may have failed since, whose group could not bear a restart
- name: Wait until the nodes are started
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [ndb, service]
  vars:
    __ndb_datanode_awaited_ids: "{{ __ndb_datanode_established_play_ids }}"
  run_once: true
  when: __ndb_datanode_established_play_ids | length > 0

- name: Restart the nodes whose unit or configuration has changed
  ansible.builtin.import_tasks: restart_rounds.yml

- name: Remember the nodes that have been started
  ansible.builtin.include_tasks:
    file: remember.yml
    apply:
      tags: [ndb, service]
