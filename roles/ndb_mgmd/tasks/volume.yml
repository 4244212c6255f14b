---
# Needs no connection, so it can run before the data nodes are created.
# _ndb_mgmd_vm has memory_mib and vcpus of their instance type
- name: Check the size of new data nodes
  vars:
    __ndb_mgmd_planned:
      memory_mb: "{{ ndb_mgmd_datanode_memory_mb | int }}"
      cpus: "{{ ndb_mgmd_datanode_cpus | int }}"
      deployments: "{{ ndb_mgmd_deployments | int }}"
      replicas: "{{ ndb_common_replicas | int }}"
      device: "{{ ndb_datanode_data_device | default('auto') | lambdafs.cluster._or_empty }}"
      data_gib: "{{ lambdafs_ndb_datanode_data_volume_gib | int }}"
      root_gib: "{{ [lambdafs_ndb_datanode_root_volume_gib | int, _ndb_mgmd_image.root_volume_gib] | max }}"
    __ndb_mgmd_size_report: >-
      {{ __ndb_mgmd_parameters | combine(ndb_mgmd_extra_parameters)
         | lambdafs.cluster._planned_size_report(__ndb_mgmd_planned, _ndb_mgmd_vm) }}
  block:
    - name: Check that new data nodes have the memory, and room for checkpoints and redo log
      ansible.builtin.assert:
        that: __ndb_mgmd_size_report.problems | length == 0
        fail_msg: "{{ __ndb_mgmd_size_report.problems | join('\n') }}"
        quiet: true

    - name: Warn that the data volume is too small to back up a full database
      ansible.builtin.debug:
        msg: "{{ __ndb_mgmd_size_report.warning }}"
      when: __ndb_mgmd_size_report.warning | length > 0
