---
# Configuration of the serverless NameNodes
file_system_namenode_properties: {}
file_system_namenode_prefix: namenode
file_system_zookeeper_port: >-
  {{ hostvars[__lambdafs_zookeeper_staying | first | default('')].zookeeper_client_port | default(2181) }}
file_system_ndb_mgmd_port: >-
  {{ hostvars[__lambdafs_ndb_mgmd_hosts | first | default('')].ndb_common_mgmd_port | default(1186) }}
file_system_ndb_sql_port: >-
  {{ hostvars[__lambdafs_ndb_sql_hosts | first | default('')].ndb_sql_port | default(3306) }}

# Formatting. Setting the confirmation to the cluster name reformats the file system
file_system_confirm_format: "{{ confirm_format | default('') }}"
file_system_format_timeout: 300
file_system_format_ignored_errors: []
file_system_lock_timeout: 600

# Verification
file_system_basic_test: auto
file_system_basic_test_files: 10
file_system_basic_test_config: >-
  /home/ubuntu/repos/LambdaFS/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT/etc/hadoop/hdfs-site.xml
file_system_basic_test_timeout: 300
file_system_probe_timeout: 15
file_system_invocation_timeout: 180
file_system_parallel_invocations: 10

# Paths on the drivers
file_system_log_dir: /var/log/lambdafs
file_system_openwhisk_ca: /etc/lambdafs/openwhisk.crt
file_system_sql_ca: ""
