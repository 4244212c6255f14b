---
- name: Inspect a host that is exactly one of those instances
  when: __stop_ids | length == 1 and instance_id | default(__stop_ids[0]) == __stop_ids[0]
  block:
    - name: Check that the data survives a stop
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: check_stop.yml
        public: true
    - name: Record that the data survives a stop
      lambdafs.cluster._guard:
        name: data survives a stop
        state: passed
      when: _ndb_datanode_plan is not unreachable
  rescue:
    - name: Report that NDB keeps running
      ansible.builtin.debug:
        msg: "NDB keeps running because of {{ inventory_hostname }}; the other tiers are stopped."
