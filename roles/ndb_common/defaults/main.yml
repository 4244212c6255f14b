---
# Cluster members, by inventory name
ndb_common_mgmd_hosts: "{{ __lambdafs_ndb_mgmd_hosts }}"
ndb_common_datanode_hosts: "{{ __lambdafs_ndb_datanode_hosts }}"
ndb_common_sql_hosts: >-
  {{ __lambdafs_ndb_sql_hosts if __lambdafs_ndb_sql_vms or __lambdafs_without_sql_node else ndb_common_mgmd_hosts }}
ndb_common_replicas: "{{ lambdafs_ndb_replicas }}"
ndb_common_mgmd_port: 1186
ndb_common_shared_arbitrator: false

# Installation
ndb_common_install_method: auto
ndb_common_programs: []
ndb_common_preinstalled_bin_dir: /usr/local/bin
ndb_common_preinstalled_base_dir: /usr/local/mysql
ndb_common_archive: ""
ndb_common_archive_checksum: ""
ndb_common_archive_dir: /opt
ndb_common_package_version: ""
ndb_common_upgrade: false
ndb_common_apt_repository: https://repo.mysql.com/apt
ndb_common_apt_component: mysql-cluster-8.4-lts
ndb_common_apt_key: https://repo.mysql.com/RPM-GPG-KEY-mysql-2025
ndb_common_apt_key_fingerprint: BCA43417C3B485DD128EC6D4B7B3B788A8D3785C

# Requested rolling restart
ndb_common_restart_asked: 0

# The user that runs all NDB processes
ndb_common_user: mysql
ndb_common_group: mysql

# Data directory of the data nodes, on a dedicated volume if the host has one
ndb_common_datanode_data_dir: "{{ ndb_datanode_data_directory | default('/data/ndb') }}"
