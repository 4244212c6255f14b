---
# render() in plugins/module_utils/ndb/config_file.py builds config.ini
- name: Validate or apply the cluster configuration (config.ini)
  lambdafs.cluster._ndb_config:
    path: "{{ _ndb_mgmd_plan.config }}"
    nodes: "{{ _ndb_mgmd_plan.nodes }}"
    replicas: "{{ ndb_common_replicas }}"
    parameters: "{{ __ndb_mgmd_parameters | combine(ndb_mgmd_extra_parameters) }}"
    memory_mb: "{{ ndb_mgmd_datanode_memory_mb | int or (__ndb_mgmd_size | default(__ndb_mgmd_found)).memory_mb }}"
    resize_to_mib: "{{ __ndb_mgmd_resize_to_mib | default(0) }}"
    cpus: "{{ ndb_mgmd_datanode_cpus | int or (__ndb_mgmd_size | default(__ndb_mgmd_found)).cpus }}"
    deployments: "{{ ndb_mgmd_deployments }}"
    port: "{{ ndb_common_mgmd_port }}"
    data_dir: "{{ ndb_mgmd_data_dir }}"
    config_dir: "{{ ndb_mgmd_data_dir }}"
    data_node_ids: "{{ __ndb_mgmd_found.ids_with_data }}"
    data_node_disks: "{{ __ndb_mgmd_found.disks if __ndb_mgmd_check else {} }}"
    data_node_memory: "{{ __ndb_mgmd_found.memory if __ndb_mgmd_check else {} }}"
    kept: "{{ __ndb_mgmd_saved_config }}"
    confirm_new: "{{ ndb_mgmd_confirm_new_configuration == lambdafs_cluster_name }}"
    datanode_data_dir: "{{ ndb_common_datanode_data_dir }}"
    datanode_port: "{{ ndb_mgmd_datanode_port }}"
    reserved_data_nodes: "{{ ndb_mgmd_reserved_datanodes }}"
    shared_arbitrator: "{{ ndb_common_shared_arbitrator }}"
    program: "{{ _ndb_mgmd_plan.server.paths.ndb_mgmd }}"
    version: "{{ _ndb_mgmd_plan.version }}"
    host: "{{ _ndb_mgmd_plan.host }}"
    reload: "{{ __ndb_mgmd_reload }}"
    confirm_restart: "{{ ndb_mgmd_confirm_restart }}"
    owner: "{{ _ndb_mgmd_plan.owner.owner }}"
    group: "{{ _ndb_mgmd_plan.owner.group }}"
  register: __ndb_mgmd_configuration
  throttle: 1
  changed_when: __ndb_mgmd_configuration is changed and not __ndb_mgmd_check
