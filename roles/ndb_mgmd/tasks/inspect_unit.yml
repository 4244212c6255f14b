---
- name: Plan the management server
  lambdafs.cluster._host_plan:
    name: ndb_mgmd
    check: "{{ __ndb_mgmd_preflight | default(false) }}"
    files: "{{ __ndb_mgmd_files }}"
    inputs:
      upgrading: "{{ _ndb_common_upgrading }}"
      peer_plans: "{{ _ndb_common_plan_names }}"
      zookeeper_directories: "{{ _zookeeper_plan.directories | default([]) }}"
      data_node_plan: _ndb_datanode_plan
      config_ini: "{{ ndb_mgmd_conf_dir }}/config.ini"
  register: _ndb_mgmd_plan
