---
- name: Refresh the host state
  ansible.builtin.import_tasks: inspect_vm.yml

- name: Check for data loss
  ansible.builtin.import_tasks: guard.yml

- name: Stop all data nodes if they run with an old address
  ansible.builtin.include_tasks:
    file: stop_together.yml
    apply:
      tags: [ndb, service]
  when: _ndb_datanode_steps.stop | length > 0

# The unit does not start a recorded node without its data. guard.yml has shown that this is safe now
- name: Allow a data node that has lost its data to start
  lambdafs.cluster._vm_files:
    record: true
    files:
      - path: "{{ ndb_datanode_known_file }}"
        content: "{{ __ndb_datanode_tier.records[inventory_hostname] | to_json }}\n"
        mode: "0644"
  when: inventory_hostname in _ndb_datanode_steps.release

- name: Enable the data node, and start it unless it is new to an existing cluster
  ansible.builtin.systemd_service:
    name: ndb-datanode.service
    daemon_reload: true
    enabled: true
    state: "{{ omit if __ndb_datanode_is_new else 'started' }}"
  register: __ndb_datanode_job
  failed_when: __ndb_datanode_is_unit_refused
  when:
    - inventory_hostname in _ndb_datanode_steps.start
    - not ansible_check_mode or _ndb_datanode_plan.service.loaded
