---
# Starts the data nodes that are new to an existing cluster. Its SQL nodes must already know them
- name: Add new data nodes to an existing cluster
  any_errors_fatal: true
  tags: [ndb, service]
  block:
    - name: Gather host and cluster state
      ansible.builtin.import_tasks: inspect.yml

    - name: Start the new data node
      ansible.builtin.systemd_service:
        name: ndb-datanode.service
        state: started
      register: __ndb_datanode_job
      failed_when: __ndb_datanode_is_unit_refused
      when:
        - __ndb_datanode_is_new
        - not ansible_check_mode or _ndb_datanode_plan.service.loaded

    - name: Wait for the new data nodes to start
      ansible.builtin.include_tasks: wait.yml
      vars:
        _ndb_datanode_awaited_ids: "{{ __ndb_datanode_tier.new_play_ids }}"
      when: _ndb_datanode_awaited_ids | length > 0

    - name: Record the started data nodes
      ansible.builtin.include_tasks: record_started.yml
