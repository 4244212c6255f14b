---
- name: Restart the data node with the previous configuration
  ansible.builtin.systemd_service:
    name: ndb-datanode.service
    state: restarted
  register: __ndb_datanode_job
  failed_when: __ndb_datanode_is_unit_refused
  when: _ndb_datanode_plan.id in __ndb_datanode_undone_ids

- name: Wait until every data node is started
  ansible.builtin.include_tasks: wait.yml
  vars:
    _ndb_datanode_awaited_ids: "{{ __ndb_datanode_tier.known_ids }}"
