# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registers the private filters, which share one DOCUMENTATION. In public.py, it would hide the YAML files."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _private
short_description: Internal filters
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._aws_resources import select_group, tagged
from ansible_collections.lambdafs.cluster.plugins.module_utils._aws_shortage import launch_shortage, start_shortage
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_text import failure_text
from ansible_collections.lambdafs.cluster.plugins.module_utils._tiers import components
from ansible_collections.lambdafs.cluster.plugins.module_utils._upgrade_plan import upgrade_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks._tier_plan import tier_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._power_plan import (
    instances_of,
    still_running,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._tag_drift import tag_drift
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._tier_settings import vm_tiers
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._volume_plan import volume_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam._policies import policies
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam._role_plan import iam_role_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._plan import network_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network._security_group_plan import (
    security_group_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._pending import pending_sizing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing._tags import still_valid
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.tags._plan import (
    kept_tags,
    record_additions,
    removed_names,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown._summary import teardown_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._completeness import (
    lost_namenode_problems,
    pending_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_use import cpu_facts
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._failure import failure_message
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
    binding_problems,
    ownership_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._stop_plan import node_stop_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._storage_class_plan import storage_class_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import _small_node_groups
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._axis import axis_problem, point_variables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._build_parts import build_parts
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._capacity import (
    group_sizes,
    memory_verdict,
    missing_hosts,
    peak_instances,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._forecast import forecast
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._lost_vms import compare_vms
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._tuning import deployment_tuning
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._configuration_files import (
    configuration_drift,
    configuration_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_plan import driver_steps
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._jar_source import jar_source
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._role_checks import (
    format_problems,
    namenode_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._upstream_home import can_replace_home
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._refusals import is_refused
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._apparmor import apparmor_rules
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._datanode_plan import datanode_plan, known_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._disk_fit import data_node_hosts
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._memory_checks import stopped_resize_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._mgmd_plan import mgmd_steps
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._openpgp import key_listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._package_plan import package_plan, version_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._planned_size import planned_size_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._role_checks import key_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_plan import sql_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._verification import (
    node_problems as ndb_node_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._verification import schema_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file import _api_slots
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._api_host import api_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._balancer import scheme_problem, source_ranges
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._certificate import (
    address_in,
    alternative_names,
    certificate_is_current,
    certificate_names,
    certified_addresses,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._client_files import client_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._foreign_cluster import cluster_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._identity import creator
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
    health_problems,
    jar_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._role_checks import (
    settings_problems as openwhisk_settings_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._connections import firewall_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._plan import (
    teardown_plan as own_teardown_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._blanks import or_empty
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._duration import estimate_line, parse_duration
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._outputs import (
    kubeconfig_problems,
    output_problems,
    own_state_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._paths import local_path, local_source
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.control_node import missing_requirements
from ansible_collections.lambdafs.cluster.plugins.module_utils.software._builds import build_report, client_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._records import recorded_tags
from ansible_collections.lambdafs.cluster.plugins.module_utils.state._renewal_plan import renewal_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.status._answers import status_answers, status_schema
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._inventory_freshness import inventory_is_current
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._members import excluded_hosts, scaled_hosts
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._operator_keys import (
    key_changes,
    operator_keys,
    user_data,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._ssh_config import login_commands
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._checks import (
    ensemble_problems,
    join_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._plan import zookeeper_plan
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


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """The function of each filter."""
        return {
            "_action_pod_selector": action_pod_selector,
            "_address_in": address_in,
            "_alternative_names": alternative_names,
            "_benchmark_failure": failure_message,
            "_build_parts": build_parts,
            "_build_report": build_report,
            "_can_replace_home": can_replace_home,
            "_certificate_is_current": certificate_is_current,
            "_certificate_names": certificate_names,
            "_certified_addresses": certified_addresses,
            "_client_problems": client_problems,
            "_compare_vms": compare_vms,
            "_components": components,
            "_cpu_facts": cpu_facts,
            "_deadline_estimate": estimate_line,
            "_deadline_policies": deadline_policies,
            "_deadline_seconds": parse_duration,
            "_decrypted": decrypted,
            "_deployment_tuning": deployment_tuning,
            "_driver_steps": driver_steps,
            "_eks_cluster_plan": eks_cluster_plan,
            "_eks_ingress_plan": eks_ingress_plan,
            "_eks_role_binding_problems": binding_problems,
            "_eks_role_ownership_problems": ownership_problems,
            "_excluded_hosts": excluded_hosts,
            "_experiment_axis_problem": axis_problem,
            "_experiment_forecast": forecast,
            "_experiment_group_sizes": group_sizes,
            "_experiment_point_variables": point_variables,
            "_expiry_warning": expiry_warning,
            "_failure_text": failure_text,
            "_firewall_problems": firewall_problems,
            "_format_problems": format_problems,
            "_hadoop_drift": configuration_drift,
            "_hadoop_files": configuration_files,
            "_hopsfs_namenode_problems": namenode_problems,
            "_host_variables": host_variables,
            "_iam_policies": policies,
            "_iam_role_plan": iam_role_plan,
            "_instances_of": instances_of,
            "_inventory_is_current": inventory_is_current,
            "_invoker_nodes": invoker_nodes,
            "_jar_source": jar_source,
            "_kept_tags": kept_tags,
            "_kubeconfig_problems": kubeconfig_problems,
            "_launch_shortage": launch_shortage,
            "_limit_changes": limit_changes,
            "_local_path": local_path,
            "_local_source": local_source,
            "_lost_namenode_problems": lost_namenode_problems,
            "_login_commands": login_commands,
            "_memory_verdict": memory_verdict,
            "_missing_hosts": missing_hosts,
            "_missing_requirements": missing_requirements,
            "_mysql_module": mysql_module,
            "_ndb_api_slots": _api_slots,
            "_ndb_apparmor_rules": apparmor_rules,
            "_ndb_data_node_hosts": data_node_hosts,
            "_ndb_datanode_tier_plan": datanode_plan,
            "_ndb_key_listing": key_listing,
            "_ndb_key_problems": key_problems,
            "_ndb_known_files": known_files,
            "_ndb_mgmd_steps": mgmd_steps,
            "_ndb_node_problems": ndb_node_problems,
            "_ndb_package_plan": package_plan,
            "_ndb_planned_size_report": planned_size_report,
            "_ndb_schema_problems": schema_problems,
            "_ndb_sql_tier_plan": sql_plan,
            "_ndb_stopped_resize_problems": stopped_resize_problems,
            "_ndb_suspects": ndb_suspects,
            "_ndb_version_problems": version_problems,
            "_network_plan": network_plan,
            "_node_group_plan": node_group_plan,
            "_node_group_subnets": node_group_subnets,
            "_node_stop_plan": node_stop_plan,
            "_openwhisk_api_host": api_host,
            "_openwhisk_client_files": client_files,
            "_openwhisk_cluster_problems": cluster_problems,
            "_openwhisk_concurrency": action_concurrency,
            "_openwhisk_creator": creator,
            "_openwhisk_first_values": first_values,
            "_openwhisk_has_replacement": has_replacement,
            "_openwhisk_health_problems": health_problems,
            "_openwhisk_image_digests": image_digests,
            "_openwhisk_installed_keys": installed_keys,
            "_openwhisk_is_pinned": is_pinned,
            "_openwhisk_is_refused": is_refused,
            "_openwhisk_jar_problems": jar_problems,
            "_openwhisk_log_keeper": log_keeper,
            "_openwhisk_outdated_pods": outdated_pods,
            "_openwhisk_plain_values": plain_values,
            "_openwhisk_restart_cutoff": restart_cutoff,
            "_openwhisk_secret_values": secret_values,
            "_openwhisk_select_keys": select_keys,
            "_openwhisk_settings_problems": openwhisk_settings_problems,
            "_operator_key_changes": key_changes,
            "_operator_keys": operator_keys,
            "_operator_user_data": user_data,
            "_or_empty": or_empty,
            "_output_problems": output_problems,
            "_own_group": select_group,
            "_own_state_files": own_state_files,
            "_own_teardown_plan": own_teardown_plan,
            "_peak_instances": peak_instances,
            "_pending_problems": pending_problems,
            "_queue_outcome": queue_outcome,
            "_pending_sizing": pending_sizing,
            "_playbook_command": command_of_this_run,
            "_public_settings": storable_settings,
            "_recorded_software": recorded_software,
            "_recorded_tags": recorded_tags,
            "_remembered_settings": still_valid,
            "_removed_tags": removed_names,
            "_renewal_plan": renewal_plan,
            "_results_dir_problem": results_dir_problem,
            "_scaled_hosts": scaled_hosts,
            "_scheme_problem": scheme_problem,
            "_scope_hosts": scope_hosts,
            "_security_group_plan": security_group_plan,
            "_small_node_groups": _small_node_groups,
            "_source_ranges": source_ranges,
            "_ssh_file_options": ssh_options,
            "_start_shortage": start_shortage,
            "_status_answers": status_answers,
            "_status_schema": status_schema,
            "_still_running": still_running,
            "_storage_class_plan": storage_class_plan,
            "_tag_drift": tag_drift,
            "_tag_record_additions": record_additions,
            "_tagged": tagged,
            "_teardown_plan": teardown_plan,
            "_tier_plan": tier_plan,
            "_unfinished_plan": unfinished_plan,
            "_upgrade_plan": upgrade_plan,
            "_vm_tiers": vm_tiers,
            "_volume_plan": volume_plan,
            "_zookeeper_ensemble_problems": ensemble_problems,
            "_zookeeper_join_problems": join_problems,
            "_zookeeper_tier_plan": zookeeper_plan,
            "_zookeeper_suspects": zookeeper_suspects,
        }
