---
# What one machine forces. tests/unit/lab/test_overrides.py lists every setting of this file with its reason.
# It takes precedence over deployment.yml, the settings of this checkout, which otherwise apply in the lab too
__lab_subnet: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_SUBNET', default='10.0.0.0/16') }}"
__lab_state: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_STATE') }}"

# Subnet: the addresses that the NameNode image expects, moved to the lab's subnet
lambdafs_vpc_cidr: "{{ __lab_subnet }}"
lambdafs_zookeeper_private_ips: "{{ [] if lambdafs_subnet_ids | default([]) else __lab_addresses[:3] }}"
lambdafs_ndb_mgmd_private_ips: "{{ [] if lambdafs_subnet_ids | default([]) else __lab_addresses[3:] }}"
__lab_addresses:
  - "{{ __lab_subnet | ansible.utils.nthhost(2281) }}"
  - "{{ __lab_subnet | ansible.utils.nthhost(1137) }}"
  - "{{ __lab_subnet | ansible.utils.nthhost(3673) }}"
  - "{{ __lab_subnet | ansible.utils.nthhost(1763) }}"

# Paths: the lab stays out of the state and the SSH key of real deployments
lambdafs_state_dir: "{{ __lab_state }}/cluster/{{ lambdafs_cluster_name }}"
lambdafs_ssh_private_key_file: "{{ __lab_state }}/id_ed25519"

# URLs: the lab needs no internet access
lambdafs_operator_address_url: "{{ lookup('ansible.builtin.env', 'AWS_ENDPOINT_URL') }}/lab/address"
eks_openwhisk_chart_git: "{{ __lab_state }}/openwhisk-deploy-kube"
eks_openwhisk_chart_git_version: "{{ lookup('ansible.builtin.file', __lab_state ~ '/chart-commit') }}"
eks_openwhisk_image_check: false
eks_openwhisk_tls_names: ["*.{{ lambdafs_region }}.elb.internal"]
__lab_ndb_amis: [ami-0ef872c16032b2aeb, ami-02b05337b4142f447, ami-0a3d55fdd1fe9a6b8]
ndb_common_archive: >-
  {{ '' if ec2_image_id | default('') in __lab_ndb_amis or __lab_ndb_packages
     else lookup('ansible.builtin.env', 'LAMBDAFS_LAB_NDB_ARCHIVE') }}
ndb_common_archive_checksum: >-
  {{ lookup('ansible.builtin.file', ndb_common_archive ~ '.sha256') if ndb_common_archive else '' }}
# It has NDB after `python -m lab ndb-packages`. Otherwise the first data node of upstream's AMIs creates it, with ndb_restore
ndb_common_apt_repository: "{{ lookup('ansible.builtin.env', 'AWS_ENDPOINT_URL_S3') }}/lab/mysql-apt"
ndb_common_apt_key: "{{ ndb_common_apt_repository }}/key.asc"
__lab_ndb_packages: "{{ (__lab_state ~ '/mysql-apt/has-servers') is file }}"
ndb_common_apt_key_fingerprint: >-
  {{ lookup('ansible.builtin.file', __lab_apt_fingerprint) if __lab_apt_fingerprint is file else 'F' * 40 }}
__lab_apt_fingerprint: "{{ __lab_state }}/mysql-apt/root/fingerprint"

# Memory: ZooKeeper, SQL nodes of 250 MB, and data nodes of 450 MB
zookeeper_heap_mb: 192
ndb_sql_extra_settings: {performance_schema: "OFF", innodb_buffer_pool_size: 32M}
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

# With a user's own build of λFS the lab has a basic test only if one is given
file_system_basic_test: "{{ 'auto' if (__lab_state ~ '/hadoop/BasicTest.jar') is exists else 'never' }}"

# Figures must not pass for measurements of a cluster. Only real file systems run a user's build of the benchmark utility
benchmark_caveat: "{{ 'all VMs on one machine' if __lab_has_real_nodes and __lab_has_real_utility else 'emulated lab' }}"
__lab_has_real_nodes: "{{ (__lab_state ~ '/images/pause.tar') is file }}"
__lab_has_real_utility: "{{ (__lab_state ~ '/hadoop/.benchmark.tar.gz.source') is file }}"

# Memory: no included experiment would fit into NDB, but the fake utility creates only a few of its files
experiment_check_memory: false
