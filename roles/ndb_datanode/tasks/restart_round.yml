---
# At most one node per node group. Its peers are up, because the previous step waited for all nodes
- name: Restart the data node
  ansible.builtin.systemd_service:
    name: ndb-datanode.service
    state: restarted
  register: __ndb_datanode_job
  failed_when: __ndb_datanode_is_unit_refused
  when: _ndb_datanode_plan.id in __ndb_datanode_round

- name: Watch the restarted data nodes
  ansible.builtin.include_tasks: watch.yml
  vars:
    __ndb_datanode_watched_ids: "{{ __ndb_datanode_round }}"

- name: Wait until every data node is started
  ansible.builtin.include_tasks: wait.yml
  vars:
    _ndb_datanode_awaited_ids: "{{ __ndb_datanode_tier.known_ids | union(__ndb_datanode_round) }}"
