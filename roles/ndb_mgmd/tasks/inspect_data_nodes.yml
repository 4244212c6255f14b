---
# Skips the hosts that this run has already inspected
- name: Gather memory and CPU count of the data node hosts
  lambdafs.cluster.ndb_server_info:
    programs: [ndbmtd]
  register: __ndb_mgmd_inspected
  delegate_to: "{{ item }}"
  loop: "{{ ndb_common_datanode_hosts | difference(__ndb_mgmd_inspected_hosts) }}"
  run_once: true
  when: __ndb_mgmd_queries_resources

- name: Check the data nodes for data if the management server is down
  ansible.builtin.include_tasks:
    file: data.yml
    apply:
      tags: [ndb, preflight, install, configure, service, health]
  when:
    - not __ndb_mgmd_service.running
    - __ndb_mgmd_data is not defined
