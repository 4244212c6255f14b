---
__ndb_datanode_unit: /etc/systemd/system/ndb-datanode.service
__ndb_datanode_stop_program: "{{ _ndb_common_library }}/ndb_stop_node.py"
__ndb_datanode_label: ndb-data

__ndb_datanode_files: >-
  {{ [__lambdafs_needrestart, __ndb_datanode_directory, _ndb_common_client, __ndb_datanode_stop_file,
      __ndb_datanode_unit_file] }}
__ndb_datanode_directory:
  path: "{{ ndb_common_datanode_data_dir }}"
  state: directory
  owner: "{{ _ndb_common_owner }}"
  group: "{{ _ndb_common_owner_group }}"
  mode: "0750"
__ndb_datanode_stop_file:
  path: "{{ __ndb_datanode_stop_program }}"
  content: "{{ lookup('ansible.builtin.file', 'ndb_stop_node.py', rstrip=false) }}"
  mode: "0644"
__ndb_datanode_unit_file:
  path: "{{ __ndb_datanode_unit }}"
  content: "{{ lookup('ansible.builtin.template', 'ndb-datanode.service.j2') }}"
  mode: "0644"

__ndb_datanode_programs: [ndbmtd]
__ndb_datanode_units:
  ndb-datanode.service: ["{{ __ndb_datanode_unit }}"]
__ndb_datanode_disk:
  node_id: "{{ __ndb_datanode_id }}"
  data_dir: "{{ ndb_common_datanode_data_dir }}"
  known_file: "{{ ndb_datanode_known_file }}"
  device: "{{ ndb_datanode_data_device | lambdafs.cluster._or_empty }}"
  label: "{{ __ndb_datanode_label }}"
# With nofail, a missing volume stops the data node from starting, but the host still boots
__ndb_datanode_mount:
  src: LABEL={{ __ndb_datanode_label }}
  path: "{{ ndb_common_datanode_data_dir }}"
  fstype: "{{ ndb_datanode_filesystem }}"
  opts: defaults,noatime,nofail
__ndb_datanode_lacks_volume: >-
  {{ _ndb_common_server.data_node.device | length > 0
     and _ndb_common_server.data_node.mount != ['src', 'path', 'fstype', 'opts'] | map('extract', __ndb_datanode_mount) | list }}
# Whether this run has already gathered the current state of the unit
__ndb_datanode_is_inspected: >-
  {{ _ndb_datanode_state_is_current | default(false) and 'ndb-datanode.service' in _ndb_common_server.units }}
__ndb_datanode_service: "{{ _ndb_common_server.units['ndb-datanode.service'] }}"

__ndb_datanode_id: "{{ (_ndb_common_own | selectattr('kind', '==', 'datanode') | first).id }}"
__ndb_datanode_nodes: "{{ _ndb_common_nodes | selectattr('kind', '==', 'datanode') }}"
__ndb_datanode_plan: >-
  {{ __ndb_datanode_nodes | lambdafs.cluster._ndb_datanode_plan(
       ansible_play_hosts | lambdafs.cluster._host_variables(
         hostvars, {'state': '_ndb_common_server', 'unit_written': '__ndb_datanode_unit_written'}),
       _ndb_datanode_cluster, __ndb_datanode_manager_disks.results, ndb_common_replicas, ndb_common_datanode_data_dir) }}
_ndb_datanode_steps: "{{ __ndb_datanode_plan.steps }}"
__ndb_datanode_is_new: "{{ __ndb_datanode_id in __ndb_datanode_plan.new_ids }}"
# The variables of the hosts whose node has not started in tasks/watch.yml
__ndb_datanode_unstarted: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__ndb_datanode_start.msg', 'defined') }}

# The record of the nodes that have ever been started
__ndb_datanode_known_entry:
  path: "{{ ndb_datanode_known_file }}"
  content: "{{ __ndb_datanode_plan.known_ids | to_json }}\n"
  mode: "0644"
__ndb_datanode_known_files: >-
  {{ [{'path': ndb_datanode_known_file | dirname, 'state': 'directory', 'mode': '0755', 'force': false}]
     + ([__ndb_datanode_known_entry] if __ndb_datanode_plan.known_ids | length > 0 else []) }}
