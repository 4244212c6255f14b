---
requires_ansible: ">=2.22.0"
action_groups:
  aws:
    - metadata:
        extend_group: [amazon.aws.aws, community.aws.aws]
    - _aws_preflight_info
    - _aws_prices_info
    - _aws_retry
    - _deadline
    - _deployment_databases
    - _deployment_identity
    - _deployment_operation
    - _deployment_release
    - _deployment_search
    - _deployment_sizing
    - _deployment_software
    - _deployment_tags
    - _ec2_address_reservations
    - _ec2_create
    - _ec2_host_keys
    - _ec2_public_access
    - _ec2_ssh_access
    - _ec2_volumes
    - _eks_wait
    - _iam_roles_info
    - _iam_server_certificate
    - _openwhisk_capacity_info
    - _scaling_groups_info
    - _scaling_groups_wait
    - aws_deployment_info
    - aws_deployment_teardown
    - eks_access_entry
    - eks_access_entry_info
    - eks_addon
    - eks_addon_info
    - eks_cluster
    - eks_cluster_info
    - eks_nodegroup
    - eks_nodegroup_info
    - iam_oidc_provider
    - iam_oidc_provider_info
# Modules that share an action plugin
plugin_routing:
  modules:
    _ndb_backup_part: {action_plugin: lambdafs.cluster._job}
    _ndb_restore_part: {action_plugin: lambdafs.cluster._job}
    _ndb_tables: {action_plugin: lambdafs.cluster._job}
    ndb_backup: {action_plugin: lambdafs.cluster._job}
    _download: {action_plugin: lambdafs.cluster._redacting}
    _hadoop_config_info: {action_plugin: lambdafs.cluster._redacting}
    _openwhisk_admission_info: {action_plugin: lambdafs.cluster._redacting}
    _openwhisk_images_info: {action_plugin: lambdafs.cluster._redacting}
    _program_output: {action_plugin: lambdafs.cluster._redacting}
    _software_preflight_info: {action_plugin: lambdafs.cluster._redacting}
    _vm_files: {action_plugin: lambdafs.cluster._redacting}
    _zookeeper_config: {action_plugin: lambdafs.cluster._redacting}
    helm_release: {action_plugin: lambdafs.cluster._redacting}
    _hopsfs_basic_test: {action_plugin: lambdafs.cluster._redacting_wait}
    _hopsfs_format: {action_plugin: lambdafs.cluster._redacting_wait}
    _hopsfs_workspace: {action_plugin: lambdafs.cluster._redacting_wait}
    _software_archives: {action_plugin: lambdafs.cluster._redacting_wait}
    _ndb_marks_info: {action_plugin: lambdafs.cluster._tolerant}
    _own_host_ports: {action_plugin: lambdafs.cluster._tolerant}
    _vm_diagnostics_info: {action_plugin: lambdafs.cluster._tolerant}
    _ebs_file_systems: {action_plugin: lambdafs.cluster._wait}
    _ndb_node_groups: {action_plugin: lambdafs.cluster._wait}
    _ndb_sql_probe: {action_plugin: lambdafs.cluster._wait}
    _whisk_namenode_probe: {action_plugin: lambdafs.cluster._wait}
    _zookeeper_namenodes_wait: {action_plugin: lambdafs.cluster._wait}
    lambdafs_probe: {action_plugin: lambdafs.cluster._wait}
    ndb_cluster_info: {action_plugin: lambdafs.cluster._wait}
    whisk_deployments: {action_plugin: lambdafs.cluster._wait}
    whisk_probe: {action_plugin: lambdafs.cluster._wait}
    zookeeper_ensemble: {action_plugin: lambdafs.cluster._wait}
    zookeeper_info: {action_plugin: lambdafs.cluster._wait}
    ndb_schema_info: {action_plugin: lambdafs.cluster.ndb_schema}
