# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registers the public filters. Each is documented in the YAML file of its name.

Add no Python file to this directory: Ansible searches all of them for each filter, in each worker.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.instance_plan import instance_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.costs import aws_costs, aws_planned_costs
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.auth import aws_auth_data
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.subnet_plan import subnet_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.survey import awx_survey
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config import (
    benchmark_config,
    benchmark_workload,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.manifest import benchmark_manifest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.plan import benchmark_plan, benchmark_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import eks_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import node_problems as eks_node_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_state import restart_rounds
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.foreign_servers import foreign_server_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes import describe_nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes import problems as ndb_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.puller import image_puller
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.values import openwhisk_values
from ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.plan import scaling_plan, scaling_stop
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.text import as_dict, as_list
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.sources import sources
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.html import status_html
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import cost_lines, status_page
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.report import status_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import differing_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.inventory import identity_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.known_hosts import vm_known_hosts
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.inventory import problems as zookeeper_problems
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._public_filters import (
    hadoop_properties,
    ndb_lost_groups,
    ndb_needed_disk,
    ndb_needed_memory,
    shared_state,
    vm_problems,
    zookeeper_servers,
)


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """The function of each filter."""
        return {
            "as_dict": as_dict,
            "as_list": as_list,
            "aws_auth_data": aws_auth_data,
            "aws_costs": aws_costs,
            "aws_planned_costs": aws_planned_costs,
            "awx_survey": awx_survey,
            "benchmark_config": benchmark_config,
            "benchmark_manifest": benchmark_manifest,
            "benchmark_plan": benchmark_plan,
            "benchmark_problems": benchmark_problems,
            "benchmark_workload": benchmark_workload,
            "cost_lines": cost_lines,
            "differing_files": differing_files,
            "eks_node_problems": eks_node_problems,
            "eks_problems": eks_problems,
            "hadoop_properties": hadoop_properties,
            "instance_plan": instance_plan,
            "ndb_foreign_server": foreign_server_problem,
            "ndb_lost_groups": ndb_lost_groups,
            "ndb_needed_disk": ndb_needed_disk,
            "ndb_needed_memory": ndb_needed_memory,
            "ndb_nodes": describe_nodes,
            "ndb_problems": ndb_problems,
            "ndb_restart_rounds": restart_rounds,
            "openwhisk_image_puller": image_puller,
            "openwhisk_values": openwhisk_values,
            "other_deployment": identity_problem,
            "scaling_plan": scaling_plan,
            "scaling_stop": scaling_stop,
            "shared_state": shared_state,
            "software_sources": sources,
            "status_html": status_html,
            "status_page": status_page,
            "status_report": status_report,
            "subnet_plan": subnet_plan,
            "vm_known_hosts": vm_known_hosts,
            "vm_problems": vm_problems,
            "zookeeper_problems": zookeeper_problems,
            "zookeeper_servers": zookeeper_servers,
        }
