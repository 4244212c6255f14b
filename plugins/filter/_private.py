# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registers the private filters. In public.py, their shared DOCUMENTATION would hide the public filters' YAML files."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _private
short_description: Internal filters
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._aws_resources import select_security_group, tagged
from ansible_collections.lambdafs.cluster.plugins.module_utils._aws_shortage import launch_shortage, start_shortage
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_text import failure_text
from ansible_collections.lambdafs.cluster.plugins.module_utils._tiers import components
from ansible_collections.lambdafs.cluster.plugins.module_utils._upgrade_plan import upgrade_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks._tier_plan import tier_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._power_plan import (
    instances_of,
    still_running,
    unsafe_writers,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._tag_drift import tag_drift
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._tier_settings import vm_tiers
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam._policies import iam_policies
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam._role_plan import iam_role_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._plan import network_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._security_group_plan import (
    security_group_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._pending import pending_sizing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._tags import remembered_settings
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._volume_plan import volume_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.tags._plan import (
    kept_tags,
    removed_tags,
    tag_record_additions,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown._summary import teardown_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._completeness import (
    lost_namenode_problems,
    pending_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_use import cpu_facts
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._failure import benchmark_failure
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._queue_use import queue_outcome
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._results_dir import results_dir_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline._policies import deadline_policies
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics._suspects import (
    ndb_suspects,
    zookeeper_suspects,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._cluster_plan import (
    eks_cluster_plan,
    node_group_plan,
    node_group_subnets,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._ingress_plan import eks_ingress_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._role_checks import (
    eks_role_binding_problems,
    eks_role_ownership_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._stop_plan import node_stop_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._storage_class_plan import storage_class_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import _small_node_groups
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._axis import axis_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._build_parts import build_parts
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._capacity import (
    experiment_group_sizes,
    memory_verdict,
    missing_hosts,
    peak_instances,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._forecast import experiment_forecast
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._lost_vms import compare_vms
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._tuning import deployment_tuning
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._configuration_files import (
    hadoop_drift,
    hadoop_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_plan import driver_steps
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._jar_source import jar_source
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._role_checks import (
    format_problems,
    hopsfs_namenode_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._upstream_home import can_replace_home
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._refusals import rollout_is_refused
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._apparmor import apparmor_rules
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._datanode_plan import (
    datanode_tier_plan,
    ndb_known_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._disk_fit import data_node_hosts
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._memory_checks import stopped_resize_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._mgmd_plan import mgmd_steps
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._openpgp import gpg_key_listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._package_plan import (
    ndb_version_problems,
    package_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._planned_size import planned_size_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._role_checks import repository_key_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_plan import sql_tier_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._verification import (
    ndb_node_problems,
    ndb_schema_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file import _ndb_api_slots
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._api_host import openwhisk_api_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._balancer import scheme_problem, source_ranges
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._certificate import (
    address_in,
    alternative_names,
    certificate_is_current,
    certificate_names,
    certified_addresses,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._client_files import openwhisk_client_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._foreign_cluster import (
    foreign_cluster_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._identity import creator_annotation
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._image_digests import image_digests, is_pinned
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._invoker_nodes import invoker_nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._keys import installed_keys, select_keys
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._limits import limit_changes
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._log_keeper import log_keeper
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._namenode_pods import action_pod_selector
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._placement import action_concurrency
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._release_values import (
    first_values,
    plain_values,
    secret_values,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._restarts import (
    has_replacement,
    outdated_pods,
    restart_cutoff,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._role_checks import (
    openwhisk_health_problems,
    openwhisk_jar_problems,
    openwhisk_settings_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._connections import firewall_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_plan import node_sources
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_recovery._plan import own_recovery_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._plan import own_teardown_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._blanks import or_empty
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._duration import (
    deadline_estimate_line,
    parse_duration,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._outputs import (
    kubeconfig_problems,
    output_problems,
    own_state_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._paths import local_path, local_source
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.control_node import missing_requirements
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.endpoint_ranges import endpoint_ranges
from ansible_collections.lambdafs.cluster.plugins.module_utils.software._builds import build_report, client_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._records import recorded_tags
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._renewal_plan import renewal_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.status._answers import status_answers, status_schema
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.plan import (
    aws_teardown_losses,
    own_teardown_losses,
    teardown_hosts,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._inventory_freshness import inventory_is_current
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._members import excluded_hosts, scaled_hosts
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._operator_keys import (
    operator_key_changes,
    operator_keys,
    operator_user_data,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._ssh_config import login_commands
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._ssh_options import bastion_options
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._checks import (
    zookeeper_ensemble_problems,
    zookeeper_join_problems,
    zookeeper_replacement_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._plan import zookeeper_tier_plan
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._credentials_expiry import expiry_warning
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._run_filters import (
    command_of_this_run,
    decrypted,
    host_variables,
    mysql_module,
    recorded_software,
    scope_hosts,
    ssh_options,
    storable_settings,
    unfinished_plan,
)

# Each filter has its function's name, with a leading underscore
FUNCTIONS: list[Callable[..., Any]] = [
    action_concurrency,
    action_pod_selector,
    address_in,
    alternative_names,
    apparmor_rules,
    aws_teardown_losses,
    axis_problem,
    bastion_options,
    benchmark_failure,
    build_parts,
    build_report,
    can_replace_home,
    certificate_is_current,
    certificate_names,
    certified_addresses,
    client_problems,
    command_of_this_run,
    compare_vms,
    components,
    cpu_facts,
    creator_annotation,
    data_node_hosts,
    datanode_tier_plan,
    deadline_estimate_line,
    deadline_policies,
    decrypted,
    deployment_tuning,
    driver_steps,
    eks_cluster_plan,
    eks_ingress_plan,
    eks_role_binding_problems,
    eks_role_ownership_problems,
    endpoint_ranges,
    excluded_hosts,
    experiment_forecast,
    experiment_group_sizes,
    expiry_warning,
    failure_text,
    firewall_problems,
    first_values,
    foreign_cluster_problems,
    format_problems,
    gpg_key_listing,
    hadoop_drift,
    hadoop_files,
    has_replacement,
    hopsfs_namenode_problems,
    host_variables,
    iam_policies,
    iam_role_plan,
    image_digests,
    installed_keys,
    instances_of,
    inventory_is_current,
    invoker_nodes,
    is_pinned,
    jar_source,
    kept_tags,
    kubeconfig_problems,
    launch_shortage,
    limit_changes,
    local_path,
    local_source,
    log_keeper,
    login_commands,
    lost_namenode_problems,
    memory_verdict,
    mgmd_steps,
    missing_hosts,
    missing_requirements,
    mysql_module,
    _ndb_api_slots,
    ndb_known_files,
    ndb_node_problems,
    ndb_schema_problems,
    ndb_suspects,
    ndb_version_problems,
    network_plan,
    node_group_plan,
    node_group_subnets,
    node_sources,
    node_stop_plan,
    openwhisk_api_host,
    openwhisk_client_files,
    openwhisk_health_problems,
    openwhisk_jar_problems,
    openwhisk_settings_problems,
    operator_key_changes,
    operator_keys,
    operator_user_data,
    or_empty,
    outdated_pods,
    output_problems,
    own_state_files,
    own_recovery_plan,
    own_teardown_losses,
    own_teardown_plan,
    package_plan,
    parse_duration,
    peak_instances,
    pending_problems,
    pending_sizing,
    plain_values,
    planned_size_report,
    queue_outcome,
    recorded_software,
    recorded_tags,
    remembered_settings,
    removed_tags,
    renewal_plan,
    repository_key_problems,
    restart_cutoff,
    results_dir_problem,
    rollout_is_refused,
    scaled_hosts,
    scheme_problem,
    scope_hosts,
    secret_values,
    security_group_plan,
    select_keys,
    select_security_group,
    _small_node_groups,
    source_ranges,
    sql_tier_plan,
    ssh_options,
    start_shortage,
    status_answers,
    status_schema,
    still_running,
    stopped_resize_problems,
    storable_settings,
    storage_class_plan,
    tag_drift,
    tag_record_additions,
    tagged,
    teardown_hosts,
    teardown_plan,
    tier_plan,
    unfinished_plan,
    unsafe_writers,
    upgrade_plan,
    vm_tiers,
    volume_plan,
    zookeeper_ensemble_problems,
    zookeeper_join_problems,
    zookeeper_replacement_problems,
    zookeeper_suspects,
    zookeeper_tier_plan,
]


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the functions by filter name."""
        return {f"_{function.__name__.lstrip('_')}": function for function in FUNCTIONS}
