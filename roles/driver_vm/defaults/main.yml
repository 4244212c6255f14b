---
# The deployment that the host is configured for: inventory names and shared settings
driver_vm_drivers: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
driver_vm_clients: "{{ groups['client_lambdafs'] | default([]) + groups['client_hopsfs'] | default([]) }}"
driver_vm_zookeeper_hosts: "{{ __lambdafs_zookeeper_staying }}"
driver_vm_ndb_mgmd_hosts: "{{ __lambdafs_ndb_mgmd_hosts }}"
driver_vm_ndb_sql_hosts: "{{ __lambdafs_ndb_sql_hosts }}"
driver_vm_namenode_hosts: "{{ groups['namenode_hopsfs'] | default([]) }}"
driver_vm_deployments: "{{ lambdafs_namenode_deployments }}"
driver_vm_openwhisk_api_host: "{{ hostvars['localhost']['lambdafs_openwhisk_api_host'] | default('') }}"
driver_vm_namenode_prefix: namenode
driver_vm_databases:
  lambdafs: "{{ lambdafs_ndb_database }}"
  hopsfs: "{{ lambdafs_hopsfs_database }}"
driver_vm_ndb_user: "{{ lambdafs_ndb_user }}"
driver_vm_ndb_password: "{{ __lambdafs_ndb_password }}"
driver_vm_hopsfs_cache: "{{ lambdafs_hopsfs_cache }}"
driver_vm_properties: {}

# Ports
driver_vm_zookeeper_port: >-
  {{ hostvars[driver_vm_zookeeper_hosts | first | default('')].zookeeper_client_port | default(2181) }}
driver_vm_ndb_mgmd_port: >-
  {{ hostvars[driver_vm_ndb_mgmd_hosts | first | default('')].ndb_common_mgmd_port | default(1186) }}
driver_vm_ndb_sql_port: >-
  {{ hostvars[driver_vm_ndb_sql_hosts | first | default('')].ndb_sql_port | default(3306) }}

# How Hadoop is installed
driver_vm_install_method: auto
driver_vm_preinstalled_homes:
  lambdafs: /home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT
  hopsfs: /home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.2-RC0
driver_vm_archive_dir: /opt
driver_vm_lambdafs_archive: ""
driver_vm_lambdafs_archive_checksum: ""
driver_vm_hopsfs_archive: ""
driver_vm_hopsfs_archive_checksum: ""
driver_vm_ndb_client_archive: ""
driver_vm_ndb_client_archive_checksum: ""
driver_vm_class_path: []
driver_vm_library_path: []
driver_vm_hadoop_user: "{{ hopsfs_namenode_user | default('root') }}"
driver_vm_environment: {}

# Java
driver_vm_jdk: auto
driver_vm_jdk_home: ""
driver_vm_jdk_archive: ""
driver_vm_jdk_archive_checksum: ""
driver_vm_jdk_package: openjdk-8-jdk-headless

# The basic test and the benchmark utility
driver_vm_basic_test_jar: "/home/{{ lambdafs_ssh_user }}/BasicTest.jar"
driver_vm_basic_test_archive: ""
driver_vm_basic_test_archive_checksum: ""
driver_vm_preinstalled_benchmark_dirs:
  lambdafs: /home/ubuntu/repos/LambdaFS-BenchmarkingUtility
  hopsfs: /home/ubuntu/repos/HopsFS-Benchmarking-Utility
driver_vm_benchmark_archive: ""
driver_vm_benchmark_archive_checksum: ""

# Admin tools on λFS drivers
driver_vm_kubectl: ""
driver_vm_kubectl_checksum: ""
driver_vm_kubectl_releases: https://dl.k8s.io/release
driver_vm_helm: ""
driver_vm_helm_checksum: ""
driver_vm_kubeconfig: false

# The network on which NameNodes connect to λFS's clients
driver_vm_announce_private_ip: false

# Time synchronization
driver_vm_time_sync: true
driver_vm_time_servers: [169.254.169.123]

# SSH from drivers to drivers and clients
driver_vm_ssh_key: "{{ lambdafs_state_dir }}/vm_ssh_key"
driver_vm_copy_operator_key: "{{ sftp_ssh_key | default(false) }}"
