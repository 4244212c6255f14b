---
argument_specs:
  main:
    short_description: Install and configure λFS and HopsFS drivers and clients
    description:
      - Installs Hadoop and Java, writes Hadoop's configuration from the inventory, and gives the drivers SSH access to the
        other hosts with a key pair that is generated for the deployment.
    author: &author
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options: &options
      driver_vm_system:
        type: str
        required: true
        choices:
          - lambdafs
          - hopsfs
        description:
          - The file system that the host is a client of.
      driver_vm_drivers:
        type: list
        elements: str
        default: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
        description:
          - Inventory names of all drivers. They hold the deployment's private SSH key.
      driver_vm_clients:
        type: list
        elements: str
        default: "{{ groups['client_lambdafs'] | default([]) + groups['client_hopsfs'] | default([]) }}"
        description:
          - Inventory names of all clients. Like the drivers, they accept the deployment's SSH key.
      driver_vm_zookeeper_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_zookeeper_staying }}"
        description:
          - Inventory names of the ZooKeeper servers.
          - Defaults to the group C(zookeeper). The collection's playbooks exclude servers beyond C(lambdafs_zookeeper_count).
      driver_vm_ndb_mgmd_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_ndb_mgmd_hosts }}"
        description:
          - Inventory names of the NDB management servers.
          - Defaults to the group C(ndb_mgmd). The collection's playbooks exclude servers beyond C(lambdafs_ndb_mgmd_count).
      driver_vm_ndb_sql_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_ndb_sql_hosts }}"
        description:
          - Inventory names of the NDB SQL nodes. The file systems use the first.
          - Defaults to the group C(ndb_sql), or to the management servers if it is empty. The collection's playbooks exclude
            nodes beyond C(lambdafs_ndb_sql_count).
      driver_vm_namenode_hosts:
        type: list
        elements: str
        default: "{{ groups['namenode_hopsfs'] | default([]) }}"
        description:
          - Inventory names of the HopsFS NameNodes.
      driver_vm_deployments:
        type: int
        description:
          - Number of λFS NameNode deployments, 1 or more. Defaults to C(lambdafs_namenode_deployments).
      driver_vm_openwhisk_api_host:
        type: str
        default: "{{ hostvars['localhost']['lambdafs_openwhisk_api_host'] | default('') }}"
        description:
          - Host name of the OpenWhisk API, with the port unless it is 443. If empty, C(serverless.endpoint) is left unchanged.
      driver_vm_namenode_prefix:
        type: str
        default: namenode
        description:
          - Name of the λFS NameNode actions, without the deployment number.
      driver_vm_databases:
        type: dict
        default:
          lambdafs: "{{ lambdafs_ndb_database }}"
          hopsfs: "{{ lambdafs_hopsfs_database }}"
        description:
          - Database of each file system.
      driver_vm_ndb_user:
        type: str
        default: "{{ lambdafs_ndb_user }}"
        description:
          - Database user of the file systems.
      driver_vm_ndb_password:
        type: str
        no_log: true
        default: "{{ __lambdafs_ndb_password }}"
        description:
          - Password of the database user. If empty, the password in C(ndb-config.properties) is left unchanged.
      driver_vm_hopsfs_cache:
        type: bool
        description:
          - Whether HopsFS caches metadata. Experiments set it for each system that they measure.
          - Defaults to C(lambdafs_hopsfs_cache).
      driver_vm_properties:
        type: dict
        default: {}
        description:
          - Additional or overriding Hadoop properties, in the dictionaries V(hdfs_site), V(core_site) and V(ndb_config).
          - Removing a property restores the earlier value or its absence. The role does not write one that is null.
      driver_vm_zookeeper_port:
        type: int
        description:
          - TCP port of the ZooKeeper servers. Defaults to their C(zookeeper_client_port).
      driver_vm_ndb_mgmd_port:
        type: int
        description:
          - TCP port of the management servers. Defaults to their C(ndb_common_mgmd_port).
      driver_vm_ndb_sql_port:
        type: int
        description:
          - TCP port of the SQL nodes. Defaults to their C(ndb_sql_port).
      driver_vm_install_method:
        type: str
        choices:
          - auto
          - archive
          - preinstalled
        default: auto
        description:
          - Whether Hadoop is installed from an archive or is already in the machine image.
          - V(auto) uses the bundle in C(lambdafs_software) if there is one, then the preinstalled Hadoop, then the archive.
      driver_vm_preinstalled_homes:
        type: dict
        default:
          lambdafs: /home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT
          hopsfs: /home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.2-RC0
        description:
          - Directory of each file system's Hadoop distribution in the machine image.
      driver_vm_archive_dir:
        type: path
        default: /opt
        description:
          - Parent directory of the unpacked archives, and of the symlinks C(hadoop-lambdafs), C(hadoop-hopsfs),
            C(jdk-lambdafs), C(ndb-client-lambdafs) and C(lambdafs-benchmark) that point to them.
      driver_vm_lambdafs_archive:
        type: str
        default: ''
        description:
          - Tar archive of the λFS Hadoop distribution with one top-level directory, as a URL or a path on the control node.
      driver_vm_lambdafs_archive_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_lambdafs_archive), as V(sha256:) followed by 64 hexadecimal digits.
          - When the checksum changes, the archive is unpacked into a new directory.
      driver_vm_hopsfs_archive:
        type: str
        default: ''
        description:
          - Tar archive of the HopsFS Hadoop distribution, in the same form as O(driver_vm_lambdafs_archive).
      driver_vm_hopsfs_archive_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_hopsfs_archive), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_ndb_client_archive:
        type: str
        default: ''
        description:
          - Tar archive with one top-level directory that has the NDB client library in C(lib), as a URL or a path on the
            control node. Leave it empty if the machine image or the distribution has the library.
      driver_vm_ndb_client_archive_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_ndb_client_archive), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_class_path:
        type: list
        elements: str
        default: []
        description:
          - Additional class path entries for login shells and Hadoop commands.
      driver_vm_library_path:
        type: list
        elements: str
        default: []
        description:
          - Additional native library directories for login shells and Hadoop commands.
      driver_vm_hadoop_user:
        type: str
        default: "{{ hopsfs_namenode_user | default('root') }}"
        description:
          - User that commands and benchmarks access the file system as (C(HADOOP_USER_NAME)).
          - Only the user that runs the HopsFS NameNodes may write below the root directory of a new file system.
      driver_vm_environment:
        type: dict
        default: {}
        description:
          - Additional environment variables for login shells and Hadoop commands, such as C(HADOOP_HEAPSIZE_MAX).
      driver_vm_jdk:
        type: str
        choices:
          - auto
          - archive
          - package
          - preinstalled
        default: auto
        description:
          - Whether Java is installed from an archive, installed from a package, or is already in the machine image.
          - V(auto) uses O(driver_vm_jdk_archive) if it is set, then an installed Java 8, then the package.
      driver_vm_jdk_home:
        type: str
        default: ''
        description:
          - Home directory of the preinstalled Java. If empty, Java 8 is searched on C(PATH) and in C(/usr/lib/jvm).
      driver_vm_jdk_archive:
        type: str
        default: ''
        description:
          - Tar archive of a JDK with one top-level directory, as a URL or a path on the control node.
      driver_vm_jdk_archive_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_jdk_archive), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_jdk_package:
        type: str
        default: openjdk-8-jdk-headless
        description:
          - Package that provides Java 8. Debian 12 and newer have none. The host's default Java stays.
      driver_vm_basic_test_jar:
        type: path
        default: "/home/{{ lambdafs_ssh_user }}/BasicTest.jar"
        description:
          - Path of the λFS basic test's jar on the host.
      driver_vm_basic_test_archive:
        type: str
        default: ''
        description:
          - Jar of the basic test, as a URL or a path on the control node. Leave it empty if the machine image has it.
      driver_vm_basic_test_archive_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_basic_test_archive), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_preinstalled_benchmark_dirs:
        type: dict
        default:
          lambdafs: /home/ubuntu/repos/LambdaFS-BenchmarkingUtility
          hopsfs: /home/ubuntu/repos/HopsFS-Benchmarking-Utility
        description:
          - Directory of each file system's benchmark utility in the machine image.
      driver_vm_benchmark_archive:
        type: str
        default: ''
        description:
          - Tar archive of the benchmark utility with one top-level directory, as a URL or a path on the control node. Leave it
            empty if the machine image has the utility.
      driver_vm_benchmark_archive_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_benchmark_archive), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_kubectl:
        type: str
        default: ''
        description:
          - The C(kubectl) binary to install on λFS drivers, if any, as a URL or a path on the control node.
      driver_vm_kubectl_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_kubectl), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_kubectl_releases:
        type: str
        default: https://dl.k8s.io/release
        description:
          - The Kubernetes release site or a mirror of it. With O(driver_vm_kubeconfig), a driver that has no C(kubectl)
            downloads it from there and verifies the checksum published beside it.
      driver_vm_helm:
        type: str
        default: ''
        description:
          - The C(helm) archive to install on λFS drivers, if any, as a URL or a path on the control node.
      driver_vm_helm_checksum:
        type: str
        default: ''
        description:
          - Checksum of O(driver_vm_helm), as V(sha256:) followed by 64 hexadecimal digits.
      driver_vm_kubeconfig:
        type: bool
        default: false
        description:
          - Whether λFS drivers get C(kubectl) and a kubeconfig with read-only access to OpenWhisk's namespace. It holds the
            token of a service account, so the VM needs no AWS credentials. Only for AWS.
      driver_vm_announce_private_ip:
        type: bool
        default: false
        description:
          - Whether λFS drivers and clients get a routing rule with which λFS's client announces C(private_ip_address) to the
            NameNodes, instead of the address of the default route. It matches only UDP port 10002 of 8.8.8.8.
      driver_vm_time_sync:
        type: bool
        default: true
        description:
          - Whether to install and run chrony on hosts where no time service is running.
      driver_vm_time_servers:
        type: list
        elements: str
        default: [169.254.169.123]
        description:
          - NTP servers for chrony. The default is the Amazon Time Sync Service, which every EC2 instance can reach.
      driver_vm_ssh_key: &ssh_key
        type: path
        default: "{{ lambdafs_state_dir }}/vm_ssh_key"
        description:
          - Path of the deployment's private SSH key on the control node. The key is generated if it does not exist.
      driver_vm_copy_operator_key:
        type: bool
        default: false
        description:
          - Whether to copy the operator's private key, C(lambdafs_ssh_private_key_file), to C(~/.ssh/id_rsa) on the drivers, as
            upstream does. Anyone with access to a driver then has access to everything that this key opens.
          - Only for AWS.
  preflight:
    short_description: Validate the settings and the host
    description:
      - Checks that Hadoop and Java can be installed. Runs on drivers and clients, and changes nothing.
    author: *author
    version_added: 0.1.0
    options: *options
  install:
    short_description: Install Hadoop, Java and chrony
    description:
      - Runs on drivers, clients and HopsFS NameNodes.
    author: *author
    version_added: 0.1.0
    options: *options
  run:
    short_description: Configure Hadoop, SSH and time synchronization
    description:
      - Runs on drivers and clients, after the entry point C(install).
    author: *author
    version_added: 0.1.0
    options: *options
  skip_unchanged:
    short_description: End the play for clients that are up to date
    description:
      - Runs on clients, before the entry point C(main), and changes nothing.
    author: *author
    version_added: 0.1.0
    options: *options
  hadoop:
    short_description: Write Hadoop's configuration and the shell profile
    description:
      - Runs on HopsFS NameNodes, after the entry point C(inspect).
    author: *author
    version_added: 0.1.0
    options: *options
  verify:
    short_description: Check for configuration drift and test SSH access
    description:
      - Runs on drivers and clients, and changes nothing.
    author: *author
    version_added: 0.1.0
    options: *options
  inspect:
    short_description: Locate Hadoop and Java for other roles
    description:
      - Defines C(driver_vm_hadoop_home), C(driver_vm_conf_dir), C(driver_vm_java_home), C(driver_vm_benchmark_dir),
        C(driver_vm_database), C(driver_vm_home) and C(driver_vm_ssh_identity). Changes nothing.
    author: *author
    version_added: 0.1.0
    options: *options
  renew_key:
    short_description: Generate a new SSH key pair for the deployment
    description:
      - Runs on the control node. The entry point C(run) then distributes the key.
    author: *author
    version_added: 0.1.0
    options: {driver_vm_ssh_key: *ssh_key}
  keep_old_key:
    short_description: Keep the old SSH key for logins that are in progress
    description:
      - Runs on drivers, before the entry point C(run).
    author: *author
    version_added: 0.1.0
    options: {driver_vm_ssh_key: *ssh_key}
  discard_old_key:
    short_description: Revoke the old SSH key
    description:
      - Runs on drivers and clients, after the entry point C(run).
    author: *author
    version_added: 0.1.0
    options: {driver_vm_ssh_key: *ssh_key}
  remove:
    short_description: Remove what the deployment wrote outside its own directories
    description:
      - Runs on drivers, clients and HopsFS NameNodes among your own machines, before the state directory is deleted.
    author: *author
    version_added: 0.7.0
    options: {driver_vm_ssh_key: *ssh_key}
