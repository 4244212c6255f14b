---
# Needs no connection, so it can run before the data nodes are created.
# _ndb_mgmd_vm has memory_mib and vcpus of their instance type
- name: Check the size of the data volume
  when: lambdafs_ndb_datanode_data_volume_gib | int > 0
  vars:
    __ndb_mgmd_disk: >-
      {{ __ndb_mgmd_parameters | combine(ndb_mgmd_extra_parameters)
         | lambdafs.cluster.ndb_needed_disk(ndb_mgmd_datanode_memory_mb | int or _ndb_mgmd_vm.memory_mib,
                                            ndb_mgmd_datanode_cpus | int or _ndb_mgmd_vm.vcpus,
                                            ndb_mgmd_deployments | int, ndb_common_replicas | int) }}
    __ndb_mgmd_disk_advice: >-
      lambdafs_ndb_datanode_data_volume_gib is {{ lambdafs_ndb_datanode_data_volume_gib }}; expected
      {{ __ndb_mgmd_disk.needed_gib }} or more: with DataMemory={{ __ndb_mgmd_disk.data_memory }} checkpoints take up to
      {{ __ndb_mgmd_disk.checkpoints_gib }} GiB, the redo log {{ __ndb_mgmd_disk.redo_log_gib }} and a backup
      {{ __ndb_mgmd_disk.backup_gib }}; raise it, or lower ndb_mgmd_data_memory
  block:
    - name: Check that the data volume has room for checkpoints and redo log
      ansible.builtin.assert:
        that: lambdafs_ndb_datanode_data_volume_gib | int >= __ndb_mgmd_disk.needed_gib - __ndb_mgmd_disk.backup_gib
        fail_msg: "{{ __ndb_mgmd_disk_advice }}"
        quiet: true

    - name: Warn that the data volume is too small to back up a full database
      ansible.builtin.debug:
        msg: "{{ __ndb_mgmd_disk_advice }}"
      when: lambdafs_ndb_datanode_data_volume_gib | int < __ndb_mgmd_disk.needed_gib
