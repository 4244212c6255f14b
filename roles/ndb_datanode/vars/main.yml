---
__ndb_datanode_files:
  needrestart: "{{ __lambdafs_needrestart }}"
  data_dir: {state: directory, path: "{{ ndb_common_datanode_data_dir }}", mode: "0750"}
  client: "{{ _ndb_common_client_file }}"
  connections: {copy: ndb_connections.py, path: /usr/local/lib/lambdafs/ndb_connections.py}
  stop_script: {copy: ndb_stop_node.py, path: /usr/local/lib/lambdafs/ndb_stop_node.py}
  unit: {template: ndb-datanode.service.j2, path: /etc/systemd/system/ndb-datanode.service}
__ndb_datanode_port: >-
  {{ hostvars[ndb_common_mgmd_hosts | first].ndb_mgmd_datanode_port | default(ndb_mgmd_datanode_port) | default(2202) }}

# The plan for all data nodes of the play, given the latest status of the cluster
__ndb_datanode_tier: >-
  {{ ansible_play_hosts | map('extract', hostvars, '_ndb_datanode_plan') | lambdafs.cluster._datanode_tier_plan(
       _ndb_datanode_cluster, __ndb_datanode_manager_disks.results, ndb_common_replicas, ndb_common_datanode_data_dir) }}
_ndb_datanode_steps: "{{ __ndb_datanode_tier.steps }}"
__ndb_datanode_is_new: "{{ _ndb_datanode_plan.id in __ndb_datanode_tier.new_ids }}"
# The variables of the hosts whose node has not started in tasks/watch.yml
__ndb_datanode_unstarted: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__ndb_datanode_start.msg', 'defined') }}

# systemctl also fails if the process exits while the unit starts its watch. The wait that follows explains that, or rolls back
__ndb_datanode_is_unit_refused: >-
  {{ __ndb_datanode_job is failed and 'Job for ndb-datanode.service failed because' not in __ndb_datanode_job.msg }}
