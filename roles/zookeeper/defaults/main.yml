---
# Ensemble members
zookeeper_hosts: "{{ __lambdafs_zookeeper_staying }}"
zookeeper_leaving_hosts: []
zookeeper_leaving_ids: []
zookeeper_first_server_id: 0

# Installation
zookeeper_install_method: auto
zookeeper_preinstalled_home: /opt/zookeeper
zookeeper_archive: ""
zookeeper_archive_checksum: ""
zookeeper_archive_dir: /opt
zookeeper_stop_foreign_server: false

# Requested rolling restart
zookeeper_restart_asked: 0

# User and paths
zookeeper_user: zookeeper
zookeeper_group: zookeeper
zookeeper_conf_dir: /etc/zookeeper/lambdafs
zookeeper_super_password_file: /etc/zookeeper/super-password
zookeeper_data_dir: /data/zookeeper
zookeeper_data_log_dir: /disk2/zookeeper/logs

# Ports
zookeeper_client_port: 2181
zookeeper_quorum_port: 2888
zookeeper_election_port: 3888
zookeeper_admin_port: 8081
zookeeper_metrics: true
zookeeper_metrics_port: 7000

# zoo.cfg
zookeeper_tick_time: 2000
zookeeper_init_limit: 10
zookeeper_sync_limit: 5
zookeeper_max_client_connections: 60
zookeeper_autopurge_snapshots: 3
zookeeper_autopurge_interval: 24
zookeeper_four_letter_words: [conf, cons, mntr, ruok, srvr, stat]
zookeeper_extra_settings: {}

# JVM and service
zookeeper_heap_mb: "{{ zookeeper_jvm_heap_size | default(0) }}"
zookeeper_jvm_options: []
zookeeper_open_files: 65536
zookeeper_stop_timeout: 60
zookeeper_quorum_timeout: 120

# Znodes of the NameNode deployments
zookeeper_deployments: "{{ lambdafs_namenode_deployments }}"
zookeeper_tree_prefix: namenode
zookeeper_tree_prune: "{{ lambdafs_namenode_prune }}"
