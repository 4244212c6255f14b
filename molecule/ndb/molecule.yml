---
# The containers are hosts of examples/inventory.yml. Podman connects to them by name, so ansible_host is overridden
platforms:
  - name: ndb-mgmd-0
    image: &image ${LAMBDAFS_VM_IMAGE:-localhost/base:1}
    ip: 10.78.0.10
  # Indexes are not in the order of the names: ids must come from them
  - name: ndb-datanode-a
    image: *image
    ip: 10.78.0.21
  - name: ndb-datanode-b
    image: *image
    ip: 10.78.0.22
  - name: ndb-sql-0
    image: *image
    ip: 10.78.0.30
provisioner:
  inventory:
    host_vars:
      ndb-datanode-a: {ansible_host: ndb-datanode-a, lambdafs_index: "1"}
      ndb-datanode-b: {ansible_host: ndb-datanode-b, lambdafs_index: "0"}
      ndb-mgmd-0: {ansible_host: ndb-mgmd-0}
      ndb-sql-0: {ansible_host: ndb-sql-0}
      localhost: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
    group_vars:
      all:
        lambdafs_state_dir: "{{ molecule_ephemeral_directory }}/state"
        lambdafs_ndb_password: a password of the scenario
        ndb_common_install_method: archive
        ndb_common_archive: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_NDB_ARCHIVE') }}"
        ndb_common_archive_checksum: "{{ lookup('ansible.builtin.file', ndb_common_archive ~ '.sha256') }}"
        # Data nodes of 450 MB
        ndb_mgmd_datanode_memory_mb: 1408
        ndb_mgmd_datanode_cpus: 2
        ndb_mgmd_data_memory: 80M
        ndb_mgmd_shared_global_memory: 24M
        ndb_mgmd_transaction_memory: 24M
        ndb_mgmd_total_send_buffer_memory: 4M
        ndb_mgmd_disk_page_buffer_memory: 4M
        ndb_mgmd_redo_buffer: 1M
        ndb_mgmd_long_message_buffer: 2M
        ndb_mgmd_max_execution_threads: 2
        ndb_mgmd_fragment_log_parts: 4
        ndb_mgmd_fragment_log_files: 3
        ndb_mgmd_fragment_log_file_size: 4M
        ndb_mgmd_time_between_global_checkpoints: 200
        ndb_sql_extra_settings: {performance_schema: "OFF", innodb_buffer_pool_size: 32M}
        ndb_cluster: 10.78.0.10:1186
        kill_directory: "{{ molecule_ephemeral_directory }}/kills"
  playbooks:
    create: ../resources/create.yml
    destroy: ../resources/destroy.yml
