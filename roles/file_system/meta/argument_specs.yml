---
argument_specs:
  main:
    short_description: Format λFS and HopsFS once
    description:
      - Formats a file system unless its database is already formatted.
    author: &author
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options:
      file_system_namenode_properties:
        type: dict
        default: {}
        description:
          - Additional properties of the serverless NameNodes, in the dictionaries C(hdfs_site), C(core_site) and C(ndb_config).
      file_system_namenode_prefix:
        type: str
        default: namenode
        description:
          - Name of the NameNode actions, without the deployment number.
      file_system_zookeeper_port:
        type: int
        description:
          - Port of the ZooKeeper servers. Defaults to their C(zookeeper_client_port).
      file_system_ndb_mgmd_port:
        type: int
        description:
          - Port of NDB's management servers. Defaults to their C(ndb_common_mgmd_port).
      file_system_ndb_sql_port:
        type: int
        description:
          - Port of the SQL nodes. Defaults to their C(ndb_sql_port).
      file_system_confirm_format:
        type: str
        default: '{{ confirm_format | default('''') }}'
        description:
          - Set it to the cluster name to reformat a formatted file system, which deletes all inodes.
          - Pass it on the command line for one run, as C(-e confirm_format=<cluster name>).
          - Rejected if λFS and HopsFS share a database.
      file_system_format_timeout:
        type: int
        default: 300
        description:
          - Seconds that formatting may take.
      file_system_format_ignored_errors:
        type: list
        elements: str
        default: []
        description:
          - Regular expressions for lines of the format command's output that look like errors but are harmless.
      file_system_lock_timeout:
        type: int
        default: 600
        description:
          - Seconds to wait for another run that formats or changes the schema.
      file_system_basic_test:
        type: str
        choices: [auto, always, never]
        default: auto
        description:
          - Whether the entry point C(verify) runs λFS's basic test, which needs an empty root directory.
          - If the root directory is not empty, V(auto) skips the test and V(always) fails.
      file_system_basic_test_files:
        type: int
        default: 10
        description:
          - Number of files that the basic test creates, 1 to 100.
      file_system_basic_test_config:
        type: str
        default: /home/ubuntu/repos/LambdaFS/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT/etc/hadoop/hdfs-site.xml
        description:
          - Configuration path that is hard-coded in the basic test's jar. It becomes a symlink to the driver's configuration;
            an existing file gets the driver's properties instead. If empty, nothing is written.
      file_system_basic_test_timeout:
        type: int
        default: 300
        description:
          - Seconds that the basic test may take.
      file_system_probe_timeout:
        type: int
        default: 15
        description:
          - Seconds to wait for each server that the entry point C(verify) connects to.
      file_system_invocation_timeout:
        type: int
        default: 180
        description:
          - Seconds to wait for all NameNodes to respond to their first invocation.
      file_system_parallel_invocations:
        type: int
        default: 10
        description:
          - Number of NameNodes that are invoked in parallel.
      file_system_log_dir:
        type: path
        default: /var/log/lambdafs
        description:
          - Directory on the drivers for the logs of the format command and the basic test.
      file_system_openwhisk_ca:
        type: path
        default: /etc/lambdafs/openwhisk.crt
        description:
          - CA file on the drivers that OpenWhisk's certificate is verified against.
      file_system_sql_ca:
        type: str
        default: ''
        description:
          - CA file on the drivers that the SQL nodes' certificates are verified against.
          - If empty, the connection is encrypted but the certificate is not verified.
  preflight:
    short_description: Validate the format confirmation and the basic test settings
    description:
      - Runs on the control node and changes nothing.
    author: *author
    version_added: 0.1.0
    options: {}
  namenode_config:
    short_description: Write the serverless NameNodes' configuration
    description:
      - Writes their three files on the control node, and stores them in a Secret in OpenWhisk's namespace.
    author: *author
    version_added: 0.1.0
    options: {}
  format:
    short_description: Format a file system once
    description:
      - Runs on the first driver of the file system in C(driver_vm_system), after the driver has been configured.
    author: *author
    version_added: 0.1.0
    options: {}
  verify:
    short_description: Verify that the file systems respond
    description:
      - Reports every failed connection between components, and runs λFS's basic test. Runs on the drivers.
    author: *author
    version_added: 0.1.0
    options: {}
