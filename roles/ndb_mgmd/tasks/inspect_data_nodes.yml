---
- name: Gather memory and CPU count of the data node hosts that have no plan
  lambdafs.cluster._ndb_server_info:
    programs: [ndbmtd]
  register: __ndb_mgmd_inspected
  delegate_to: "{{ item }}"
  loop: "{{ _ndb_mgmd_plan.unmeasured | default([]) if __ndb_mgmd_resize_to_mib is not defined else [] }}"
  run_once: true

- name: Check the data nodes for data if the management server is down
  ansible.builtin.include_tasks:
    file: data.yml
    apply:
      tags: [ndb, preflight, install, configure, service, health]
  when:
    - not _ndb_mgmd_plan.service.running
    - __ndb_mgmd_data is not defined
