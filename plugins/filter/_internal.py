# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registers the internal filters.

Add no Python file to this directory: Ansible searches all of them for each filter, in each worker.
"""

from __future__ import annotations

DOCUMENTATION = r"""
name: _internal
short_description: Internal filters
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ..module_utils.aws.checks.tier_plan import tier_plan
from ..module_utils.aws.compute.instance_plan import instance_plan
from ..module_utils.aws.compute.power_plan import instances_of, still_running, unsafe_writers
from ..module_utils.aws.compute.tag_drift import tag_drift
from ..module_utils.aws.compute.tier_settings import vm_tiers
from ..module_utils.aws.costs import aws_costs, aws_planned_costs
from ..module_utils.aws.iam.auth import aws_auth_data
from ..module_utils.aws.iam.policies import iam_policies
from ..module_utils.aws.iam.role_plan import iam_role_plan
from ..module_utils.aws.network.plan import network_plan
from ..module_utils.aws.network.security_group_plan import security_group_plan
from ..module_utils.aws.network.subnet_plan import subnet_plan
from ..module_utils.aws.sizing.pending import pending_sizing
from ..module_utils.aws.sizing.tags import remembered_settings
from ..module_utils.aws.sizing.volume_plan import volume_plan
from ..module_utils.aws.tags.plan import kept_tags, removed_tags, tag_record_additions
from ..module_utils.aws.teardown.summary import teardown_plan
from ..module_utils.awx.survey import awx_survey
from ..module_utils.backup.databases import restored_database_problem
from ..module_utils.benchmark.failure import benchmark_failure
from ..module_utils.benchmark.readiness import benchmark_host_problems
from ..module_utils.common.aws_resources import select_security_group, tagged
from ..module_utils.common.aws_shortage import launch_shortage, start_shortage
from ..module_utils.common.failure_text import failure_text
from ..module_utils.common.steps import or_forced
from ..module_utils.common.tiers import components
from ..module_utils.deadline.policies import deadline_policies
from ..module_utils.diagnostics.suspects import ndb_suspects, zookeeper_suspects
from ..module_utils.eks.cluster_plan import eks_cluster_plan, node_group_plan, node_group_subnets
from ..module_utils.eks.health import node_problems, small_node_groups
from ..module_utils.eks.ingress_plan import eks_ingress_plan
from ..module_utils.eks.role_checks import eks_role_binding_problems, eks_role_ownership_problems
from ..module_utils.eks.stop_plan import node_stop_plan
from ..module_utils.eks.storage_class_plan import storage_class_plan
from ..module_utils.experiment.axis import axis_problem
from ..module_utils.experiment.build_parts import build_parts
from ..module_utils.experiment.capacity import experiment_group_sizes, memory_verdict, missing_hosts, peak_instances
from ..module_utils.experiment.forecast import experiment_forecast
from ..module_utils.experiment.lost_vms import compare_vms
from ..module_utils.experiment.tuning import deployment_tuning
from ..module_utils.experiment.variant_files import applied_variant
from ..module_utils.file_system.configuration_files import hadoop_drift, hadoop_files
from ..module_utils.file_system.driver_plan import driver_steps
from ..module_utils.file_system.jar_source import jar_source
from ..module_utils.file_system.role_checks import format_problems, hopsfs_namenode_problems
from ..module_utils.file_system.upstream_home import can_replace_home
from ..module_utils.helm.refusals import rollout_is_refused
from ..module_utils.ndb.apparmor import apparmor_rules
from ..module_utils.ndb.config_file import ndb_api_slots
from ..module_utils.ndb.datanode_plan import datanode_tier_plan, ndb_known_files
from ..module_utils.ndb.datanode_state import restart_rounds
from ..module_utils.ndb.disk_fit import data_node_hosts
from ..module_utils.ndb.memory_checks import stopped_resize_problems
from ..module_utils.ndb.mgmd_plan import mgmd_steps
from ..module_utils.ndb.nodes import describe_nodes
from ..module_utils.ndb.openpgp import gpg_key_listing
from ..module_utils.ndb.package_plan import ndb_version_problems, package_plan
from ..module_utils.ndb.parameters import equivalent_deployments, needed_memory_mib
from ..module_utils.ndb.planned_size import planned_size_report
from ..module_utils.ndb.role_checks import key_renewal_years, key_url_of_year, renewed_key_url, repository_key_problems
from ..module_utils.ndb.sql_plan import sql_tier_plan
from ..module_utils.ndb.verification import ndb_node_problems, ndb_schema_problems
from ..module_utils.openwhisk.api_host import openwhisk_api_host
from ..module_utils.openwhisk.balancer import scheme_problem, source_ranges
from ..module_utils.openwhisk.certificate import (
    address_in,
    alternative_names,
    certificate_is_current,
    certificate_names,
    certified_addresses,
)
from ..module_utils.openwhisk.client_files import openwhisk_client_files
from ..module_utils.openwhisk.cluster_nodes import namenode_nodes
from ..module_utils.openwhisk.foreign_cluster import foreign_cluster_problems
from ..module_utils.openwhisk.identity import creator_annotation
from ..module_utils.openwhisk.image_digests import image_digests, is_pinned
from ..module_utils.openwhisk.invoker import namenode_messages
from ..module_utils.openwhisk.invoker_nodes import invoker_nodes
from ..module_utils.openwhisk.keys import installed_keys, select_keys
from ..module_utils.openwhisk.limits import limit_changes
from ..module_utils.openwhisk.log_keeper import log_keeper
from ..module_utils.openwhisk.namenode_pods import action_pod_selector
from ..module_utils.openwhisk.placement import action_concurrency
from ..module_utils.openwhisk.puller import image_puller
from ..module_utils.openwhisk.release_values import first_values, plain_values, secret_values
from ..module_utils.openwhisk.restarts import has_replacement, outdated_pods, restart_cutoff
from ..module_utils.openwhisk.role_checks import (
    openwhisk_health_problems,
    openwhisk_jar_problems,
    openwhisk_settings_problems,
)
from ..module_utils.openwhisk.storage import storage_plan
from ..module_utils.openwhisk.values import openwhisk_values
from ..module_utils.own_hosts.connections import firewall_problems
from ..module_utils.own_hosts.firewall_plan import has_cilium, node_sources
from ..module_utils.own_hosts.inventory import tiers_by_host
from ..module_utils.own_recovery.plan import own_recovery_plan
from ..module_utils.own_teardown.plan import own_teardown_plan
from ..module_utils.scaling.plan import scaling_plan, scaling_stop
from ..module_utils.settings.blanks import or_empty
from ..module_utils.settings.control_node import missing_requirements
from ..module_utils.settings.duration import deadline_estimate_line, parse_duration
from ..module_utils.settings.endpoint_ranges import endpoint_ranges
from ..module_utils.settings.outputs import kubeconfig_problems, output_problems, own_state_files
from ..module_utils.settings.paths import local_path, local_source
from ..module_utils.settings.text import as_dict, as_list
from ..module_utils.software.archive_names import archive_name
from ..module_utils.software.builds import build_report, client_problems
from ..module_utils.state.databases import database_tags, default_databases
from ..module_utils.state.records import recorded_tags
from ..module_utils.state.renewal_plan import renewal_plan
from ..module_utils.state.sync import shared_state
from ..module_utils.status.answers import status_schema
from ..module_utils.status.html import status_html
from ..module_utils.status.page import cost_lines, status_page
from ..module_utils.status.plan import status_plan
from ..module_utils.teardown_losses.plan import aws_teardown_losses, own_teardown_losses, teardown_hosts
from ..module_utils.upgrade.plan import upgrade_plan
from ..module_utils.vms.inventory import identity_problem, vm_problems
from ..module_utils.vms.inventory_freshness import inventory_is_current
from ..module_utils.vms.members import excluded_hosts, scaled_hosts
from ..module_utils.vms.operator_keys import operator_key_changes, operator_keys, operator_user_data
from ..module_utils.vms.ssh_config import login_commands
from ..module_utils.vms.ssh_options import bastion_options
from ..module_utils.zookeeper.checks import (
    zookeeper_ensemble_problems,
    zookeeper_join_problems,
    zookeeper_replacement_problems,
)
from ..module_utils.zookeeper.inventory import describe_servers, server_problems
from ..module_utils.zookeeper.plan import zookeeper_tier_plan
from ..plugin_utils.credentials_expiry import expiry_warning
from ..plugin_utils.run_filters import (
    command_of_this_run,
    decrypted,
    host_variables,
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
    applied_variant,
    archive_name,
    as_dict,
    as_list,
    aws_auth_data,
    aws_costs,
    aws_planned_costs,
    aws_teardown_losses,
    awx_survey,
    axis_problem,
    bastion_options,
    benchmark_failure,
    benchmark_host_problems,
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
    cost_lines,
    creator_annotation,
    data_node_hosts,
    database_tags,
    datanode_tier_plan,
    deadline_estimate_line,
    deadline_policies,
    decrypted,
    default_databases,
    deployment_tuning,
    describe_nodes,
    describe_servers,
    driver_steps,
    eks_cluster_plan,
    eks_ingress_plan,
    eks_role_binding_problems,
    eks_role_ownership_problems,
    endpoint_ranges,
    equivalent_deployments,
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
    has_cilium,
    has_replacement,
    hopsfs_namenode_problems,
    host_variables,
    iam_policies,
    iam_role_plan,
    identity_problem,
    image_digests,
    image_puller,
    installed_keys,
    instance_plan,
    instances_of,
    inventory_is_current,
    invoker_nodes,
    is_pinned,
    jar_source,
    kept_tags,
    key_renewal_years,
    key_url_of_year,
    kubeconfig_problems,
    launch_shortage,
    limit_changes,
    local_path,
    local_source,
    log_keeper,
    login_commands,
    memory_verdict,
    mgmd_steps,
    missing_hosts,
    missing_requirements,
    namenode_messages,
    namenode_nodes,
    ndb_api_slots,
    ndb_known_files,
    ndb_node_problems,
    ndb_schema_problems,
    ndb_suspects,
    ndb_version_problems,
    needed_memory_mib,
    network_plan,
    node_group_plan,
    node_group_subnets,
    node_problems,
    node_sources,
    node_stop_plan,
    openwhisk_api_host,
    openwhisk_client_files,
    openwhisk_health_problems,
    openwhisk_jar_problems,
    openwhisk_settings_problems,
    openwhisk_values,
    operator_key_changes,
    operator_keys,
    operator_user_data,
    or_empty,
    or_forced,
    outdated_pods,
    output_problems,
    own_recovery_plan,
    own_state_files,
    own_teardown_losses,
    own_teardown_plan,
    package_plan,
    parse_duration,
    peak_instances,
    pending_sizing,
    plain_values,
    planned_size_report,
    recorded_software,
    recorded_tags,
    remembered_settings,
    removed_tags,
    renewal_plan,
    renewed_key_url,
    repository_key_problems,
    restart_cutoff,
    restart_rounds,
    restored_database_problem,
    rollout_is_refused,
    scaled_hosts,
    scaling_plan,
    scaling_stop,
    scheme_problem,
    scope_hosts,
    secret_values,
    security_group_plan,
    select_keys,
    select_security_group,
    server_problems,
    shared_state,
    small_node_groups,
    source_ranges,
    sql_tier_plan,
    ssh_options,
    start_shortage,
    status_html,
    status_page,
    status_plan,
    status_schema,
    still_running,
    stopped_resize_problems,
    storable_settings,
    storage_class_plan,
    storage_plan,
    subnet_plan,
    tag_drift,
    tag_record_additions,
    tagged,
    teardown_hosts,
    teardown_plan,
    tier_plan,
    tiers_by_host,
    unfinished_plan,
    unsafe_writers,
    upgrade_plan,
    vm_problems,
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
        return {f"_{function.__name__}": function for function in FUNCTIONS}
