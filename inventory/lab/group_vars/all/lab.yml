---
# What the lab has of its own: its network, its key pair, and VMs that share one machine. It is stronger than
# deployment.yml beside it, the settings of every deployment from this checkout, all others of which hold here too
__lab_subnet: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_SUBNET', default='10.0.0.0/16') }}"
__lab_state: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_STATE') }}"

lambdafs_vpc_cidr: "{{ __lab_subnet }}"
lambdafs_vpc_id: ""
lambdafs_public_subnet_cidrs:
  - "{{ __lab_subnet | ansible.utils.ipsubnet(20, 0) }}"
  - "{{ __lab_subnet | ansible.utils.ipsubnet(20, 1) }}"
lambdafs_private_subnet_cidrs:
  - "{{ __lab_subnet | ansible.utils.ipsubnet(20, 8) }}"
  - "{{ __lab_subnet | ansible.utils.ipsubnet(20, 9) }}"
lambdafs_operator_cidrs: ["{{ __lab_subnet | ansible.utils.nthhost(1) }}/32"]
lambdafs_state_dir: "{{ __lab_state }}/cluster/{{ lambdafs_cluster_name }}"
lambdafs_connection: private
lambdafs_ssh_user: ubuntu
lambdafs_ssh_private_key_file: "{{ __lab_state }}/id_ed25519"
lambdafs_ssh_public_key_file: "{{ __lab_state }}/id_ed25519.pub"
lambdafs_ssh_public_key: ""
lambdafs_host_keys_timeout: 60

# The addresses that the NameNode image expects, moved to the lab's subnet
lambdafs_zookeeper_private_ips:
  - "{{ __lab_subnet | ansible.utils.nthhost(2281) }}"
  - "{{ __lab_subnet | ansible.utils.nthhost(1137) }}"
  - "{{ __lab_subnet | ansible.utils.nthhost(3673) }}"
lambdafs_ndb_mgmd_private_ips:
  - "{{ __lab_subnet | ansible.utils.nthhost(1763) }}"
lambdafs_ndb_datanode_private_ips: []
lambdafs_ndb_sql_private_ips: []
lambdafs_driver_lambdafs_private_ips: []
lambdafs_driver_hopsfs_private_ips: []
# The lab knows its own AMIs alone
lambdafs_zookeeper_ami: ""
lambdafs_ndb_mgmd_ami: ""
lambdafs_ndb_sql_ami: ""
lambdafs_driver_lambdafs_ami: ""
lambdafs_driver_hopsfs_ami: ""
lambdafs_client_ami: ""
lambdafs_hopsfs_client_ami: ""
lambdafs_hopsfs_namenode_ami: ""
lambdafs_ndb_datanode_amis: []

zookeeper_heap_mb: 192

# NDB comes from the archive that `python -m lab ndb-archive` builds
ndb_common_install_method: archive
ndb_common_archive: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_NDB_ARCHIVE') }}"
ndb_common_archive_checksum: >-
  {{ lookup('ansible.builtin.file', ndb_common_archive ~ '.sha256') if ndb_common_archive else '' }}

# Data nodes of 450 MB
ndb_mgmd_datanode_memory_mb: 1024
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
# Moving a table to new nodes waits for several global checkpoints
ndb_mgmd_time_between_global_checkpoints: 200

# SQL nodes of 250 MB
ndb_sql_extra_settings: {performance_schema: "OFF", innodb_buffer_pool_size: 32M}
# OpenWhisk from the lab's chart, called from this machine
eks_openwhisk_chart: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_LAB_CHARTS') }}/openwhisk"
eks_openwhisk_chart_git: ""
eks_openwhisk_client: localhost
eks_openwhisk_namenode_jar: "{{ __lab_state }}/namenode.jar"
eks_openwhisk_timeout: 120
eks_openwhisk_tls_names: ["*.{{ lambdafs_region }}.elb.internal"]
# λFS and HopsFS: the archives that `python -m lab up` packs, of the stand-in for Hadoop or of somebody's own builds.
# Beside the latter only what was given is there
driver_vm_install_method: archive
driver_vm_jdk: archive
driver_vm_lambdafs_archive: "{{ [__lab_state ~ '/hadoop/hadoop-lambdafs.tar.gz'] | select('exists') | join }}"
driver_vm_lambdafs_archive_checksum: >-
  {{ driver_vm_lambdafs_archive and 'sha256:' ~ lookup('file', __lab_state ~ '/hadoop/hadoop-lambdafs.tar.gz.sha256') }}
driver_vm_hopsfs_archive: "{{ [__lab_state ~ '/hadoop/hadoop-hopsfs.tar.gz'] | select('exists') | join }}"
driver_vm_hopsfs_archive_checksum: >-
  {{ driver_vm_hopsfs_archive and 'sha256:' ~ lookup('file', __lab_state ~ '/hadoop/hadoop-hopsfs.tar.gz.sha256') }}
driver_vm_ndb_client_archive: "{{ [__lab_state ~ '/hadoop/ndb-client.tar.gz'] | select('exists') | join }}"
driver_vm_ndb_client_archive_checksum: >-
  {{ driver_vm_ndb_client_archive and 'sha256:' ~ lookup('file', __lab_state ~ '/hadoop/ndb-client.tar.gz.sha256') }}
driver_vm_jdk_archive: "{{ [__lab_state ~ '/hadoop/jdk.tar.gz'] | select('exists') | join }}"
driver_vm_jdk_archive_checksum: >-
  {{ driver_vm_jdk_archive and 'sha256:' ~ lookup('file', __lab_state ~ '/hadoop/jdk.tar.gz.sha256') }}
driver_vm_basic_test_archive: "{{ [__lab_state ~ '/hadoop/BasicTest.jar'] | select('exists') | join }}"
driver_vm_basic_test_archive_checksum: >-
  {{ driver_vm_basic_test_archive and 'sha256:' ~ lookup('file', __lab_state ~ '/hadoop/BasicTest.jar.sha256') }}
# The real utility is built for one file system; the stand-in serves both
driver_vm_benchmark_archive: >-
  {{ [__lab_state ~ '/hadoop/benchmark-' ~ driver_vm_system | default('') ~ '.tar.gz', __lab_state ~ '/hadoop/benchmark.tar.gz']
     | select('exists') | first | default('') }}
driver_vm_benchmark_archive_checksum: >-
  {{ driver_vm_benchmark_archive and 'sha256:' ~ lookup('file', driver_vm_benchmark_archive ~ '.sha256') }}
file_system_basic_test: "{{ 'auto' if driver_vm_basic_test_archive else 'never' }}"
