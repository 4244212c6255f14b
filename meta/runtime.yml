---
requires_ansible: ">=2.19.0"
action_groups:
  aws:
    - metadata:
        extend_group: [amazon.aws.aws, community.aws.aws]
    - _aws_retry
    - _deadline
    - _deployment_identity
    - _deployment_operation
    - _deployment_release
    - _deployment_search
    - _deployment_software
    - _deployment_tags
    - _ec2_create
    - _ec2_public_access
    - _ec2_volumes
    - _eks_wait
    - aws_deployment_info
    - aws_deployment_teardown
    - aws_preflight_info
    - aws_prices_info
    - deployment_sizing
    - ec2_address_reservations
    - ec2_host_keys
    - ec2_ssh_access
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
    - iam_roles_info
    - iam_server_certificate
    - openwhisk_capacity_info
    - scaling_groups_info
    - scaling_groups_wait
# Former names of module_utils: plugin_routing is for modules, import_redirection for Python on the control node
plugin_routing:
  module_utils:
    aws.address_reservations:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.address_reservations
    aws.auth:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.auth
    aws.deployment_calls:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.calls
    aws.deployment_holders:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.holders
    aws.deployment_kinds:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds
    aws.deployment_listing:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing
    aws.deployment_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.plan
    aws.deployment_removal:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.removal
    aws.deployment_services:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services
    aws.host_keys:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys
    aws.instance_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.instance_plan
    aws.kept_answers:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.response_cache
    aws.oidc_provider:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.oidc_provider
    aws.preflight:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight
    aws.preflight_api:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api
    aws.rights:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.permissions
    aws.roles:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.roles
    aws.server_certificate:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.server_certificate
    aws.subnet_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.subnet_plan
    aws_auth:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.auth
    aws_deployment_calls:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.calls
    aws_deployment_holders:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.holders
    aws_deployment_kinds:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds
    aws_deployment_listing:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing
    aws_deployment_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.plan
    aws_deployment_removal:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.removal
    aws_deployment_services:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services
    aws_preflight:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight
    aws_preflight_api:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api
    benchmark_config:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config
    benchmark_manifest:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.manifest
    benchmark_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.plan
    ec2_address_reservations:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.address_reservations
    ec2_host_keys:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys
    eks_access_check:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.access_check
    eks_access_entry:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.access_entry
    eks_addon:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.addon
    eks_cluster:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.cluster
    eks_common:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.common
    eks_health:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health
    eks_nodegroup:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.nodegroup
    eks_preflight:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.preflight
    eks.rules:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.settings._eks_rules
    eks_rules:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.settings._eks_rules
    file_system.lambdafs_probe:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.probes.lambdafs_probe
    hadoop_config:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_config
    hadoop_files:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files
    hadoop_properties:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties
    hadoop_vm:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_vm
    helm_chart:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.chart
    helm_client:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.client
    helm_cluster:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.cluster
    helm_diagnosis:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.diagnosis
    helm_manifest:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest
    helm_release:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.release
    helm_values:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.values
    hopsfs_basic_test:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_basic_test
    hopsfs_client_config:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_client_config
    hopsfs_format:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_format
    hopsfs_namespace:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_namespace
    iam_oidc_provider:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.oidc_provider
    iam_server_certificate:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.server_certificate
    instance_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.instance_plan
    lambdafs_invocation:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.lambdafs_invocation
    lambdafs_links:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.lambdafs_links
    lambdafs_probe:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.probes.lambdafs_probe
    ndb.config_standing:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_retained
    ndb.schema.standing:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.migration_state
    ndb_cluster_view:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.cluster_view
    ndb_config_apply:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_apply
    ndb_config_file:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file
    ndb_config_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_plan
    ndb_datanode_state:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_state
    ndb_management:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management
    ndb_memory:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.memory
    ndb_node_groups:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.node_groups
    ndb_nodes:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes
    ndb_parameters:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters
    ndb_schema_apply:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.apply
    ndb_schema_catalogue:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.catalogue
    ndb_schema_compare:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.compare
    ndb_schema_ddl:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.ddl
    ndb.schema.errors:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_errors
    ndb_schema_errors:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_errors
    ndb_schema_flyway:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.flyway
    ndb_schema_info:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.info
    ndb_schema_lock:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.lock
    ndb_schema_module:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.module
    ndb_schema_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.plan
    ndb_schema_scripts:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.scripts
    ndb_schema_shape:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.shape
    ndb_schema_spec:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.spec
    ndb_schema_split:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.split
    ndb_schema_standing:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.migration_state
    ndb_server:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.server
    ndb_sql_connection:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection
    ndb_sql_probe:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_probe
    openwhisk_values:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.values
    scaling_groups:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.groups
    scaling_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.plan
    settings_rules:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.settings.rules
    software.packing:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.packing
    ssh_host_keys:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.ssh_host_keys
    ssh_keys:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.ssh_keys
    state.folder:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.state.directory
    status_page:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.status.page
    status_report:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.status.report
    subnet_plan:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.subnet_plan
    transient_unit_module:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.transient_unit
    vm_known_hosts:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.known_hosts
    vm_state:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.state
    whisk_client:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client
    whisk_deployment:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.deployment
    whisk_deployments:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.deployments
    whisk_jar:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.jar
    whisk_module:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.module
    whisk_platform:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.platform
    whisk_probe:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.probe
    whisk_registration:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.registration
    whisk_survey:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.survey
    zookeeper_files:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.files
    zookeeper_fourletter:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.fourletter
    zookeeper_inventory:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.inventory
    zookeeper_kazoo:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.kazoo
    zookeeper_members:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.members
    zookeeper_reconfiguration:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.reconfiguration
    zookeeper_server:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.server
    zookeeper_settings:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.settings
    zookeeper_tree:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.tree
    zookeeper_view:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.view
    zookeeper_write:
      redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.write
import_redirection:
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.address_reservations:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.address_reservations
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.auth:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.auth
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_calls:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.calls
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_holders:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.holders
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_kinds:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_listing:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_removal:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.removal
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment_services:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.host_keys:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.instance_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.instance_plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.kept_answers:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.response_cache
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.oidc_provider:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.oidc_provider
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.preflight:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.preflight_api:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.rights:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.permissions
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.roles:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.roles
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.server_certificate:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.server_certificate
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws.subnet_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.subnet_plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_auth:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.auth
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_calls:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.calls
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_holders:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.holders
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_kinds:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_listing:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_removal:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.removal
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_deployment_services:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_preflight:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight
  ansible_collections.lambdafs.cluster.plugins.module_utils.aws_preflight_api:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api
  ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark_config:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config
  ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark_manifest:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.manifest
  ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.ec2_address_reservations:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.address_reservations
  ansible_collections.lambdafs.cluster.plugins.module_utils.ec2_host_keys:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_access_check:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.access_check
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_access_entry:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.access_entry
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_addon:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.addon
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_cluster:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.cluster
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_common:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.common
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_health:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_nodegroup:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.nodegroup
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_preflight:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.eks.preflight
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks.rules:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.settings._eks_rules
  ansible_collections.lambdafs.cluster.plugins.module_utils.eks_rules:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.settings._eks_rules
  ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.lambdafs_probe:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.probes.lambdafs_probe
  ansible_collections.lambdafs.cluster.plugins.module_utils.hadoop_config:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_config
  ansible_collections.lambdafs.cluster.plugins.module_utils.hadoop_files:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files
  ansible_collections.lambdafs.cluster.plugins.module_utils.hadoop_properties:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties
  ansible_collections.lambdafs.cluster.plugins.module_utils.hadoop_vm:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_vm
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_chart:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.chart
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_client:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.client
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_cluster:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.cluster
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_diagnosis:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.diagnosis
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_manifest:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_release:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.release
  ansible_collections.lambdafs.cluster.plugins.module_utils.helm_values:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.helm.values
  ansible_collections.lambdafs.cluster.plugins.module_utils.hopsfs_basic_test:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_basic_test
  ansible_collections.lambdafs.cluster.plugins.module_utils.hopsfs_client_config:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_client_config
  ansible_collections.lambdafs.cluster.plugins.module_utils.hopsfs_format:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_format
  ansible_collections.lambdafs.cluster.plugins.module_utils.hopsfs_namespace:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_namespace
  ansible_collections.lambdafs.cluster.plugins.module_utils.iam_oidc_provider:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.oidc_provider
  ansible_collections.lambdafs.cluster.plugins.module_utils.iam_server_certificate:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.server_certificate
  ansible_collections.lambdafs.cluster.plugins.module_utils.instance_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.instance_plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.lambdafs_invocation:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.lambdafs_invocation
  ansible_collections.lambdafs.cluster.plugins.module_utils.lambdafs_links:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.lambdafs_links
  ansible_collections.lambdafs.cluster.plugins.module_utils.lambdafs_probe:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.probes.lambdafs_probe
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_standing:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_retained
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.standing:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.migration_state
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_cluster_view:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.cluster_view
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_config_apply:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_apply
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_config_file:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_config_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_datanode_state:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_state
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_management:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_memory:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.memory
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_node_groups:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.node_groups
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_nodes:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_parameters:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_apply:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.apply
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_catalogue:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.catalogue
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_compare:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.compare
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_ddl:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.ddl
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.errors:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_errors
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_errors:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_errors
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_flyway:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.flyway
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_info:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.info
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_lock:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.lock
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_module:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.module
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_scripts:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.scripts
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_shape:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.shape
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_spec:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.spec
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_split:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.split
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_schema_standing:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.migration_state
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_server:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.server
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_sql_connection:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection
  ansible_collections.lambdafs.cluster.plugins.module_utils.ndb_sql_probe:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_probe
  ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk_values:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.values
  ansible_collections.lambdafs.cluster.plugins.module_utils.scaling_groups:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.groups
  ansible_collections.lambdafs.cluster.plugins.module_utils.scaling_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.settings_rules:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.settings.rules
  ansible_collections.lambdafs.cluster.plugins.module_utils.software.packing:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.packing
  ansible_collections.lambdafs.cluster.plugins.module_utils.ssh_host_keys:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.ssh_host_keys
  ansible_collections.lambdafs.cluster.plugins.module_utils.ssh_keys:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.ssh_keys
  ansible_collections.lambdafs.cluster.plugins.module_utils.state.folder:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.state.directory
  ansible_collections.lambdafs.cluster.plugins.module_utils.status_page:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.status.page
  ansible_collections.lambdafs.cluster.plugins.module_utils.status_report:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.status.report
  ansible_collections.lambdafs.cluster.plugins.module_utils.subnet_plan:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.subnet_plan
  ansible_collections.lambdafs.cluster.plugins.module_utils.transient_unit_module:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.transient_unit
  ansible_collections.lambdafs.cluster.plugins.module_utils.vm_known_hosts:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.known_hosts
  ansible_collections.lambdafs.cluster.plugins.module_utils.vm_state:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.vms.state
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_client:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_deployment:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.deployment
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_deployments:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.deployments
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_jar:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.jar
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_module:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.module
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_platform:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.platform
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_probe:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.probe
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_registration:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.registration
  ansible_collections.lambdafs.cluster.plugins.module_utils.whisk_survey:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.survey
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_files:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.files
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_fourletter:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.fourletter
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_inventory:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.inventory
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_kazoo:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.kazoo
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_members:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.members
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_reconfiguration:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.reconfiguration
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_server:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.server
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_settings:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.settings
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_tree:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.tree
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_view:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.view
  ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper_write:
    redirect: ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.write
