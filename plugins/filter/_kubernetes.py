# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _kubernetes
short_description: Internal filters for EKS and OpenWhisk
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._addon_health import addon_health, workload_problem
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
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._storage_class_plan import storage_class_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import _small_node_groups
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._api_host import api_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._balancer import scheme_problem, source_ranges
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._certificate import (
    address_in,
    alternative_names,
    certificate_is_current,
    certified_addresses,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._client_files import client_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._foreign_cluster import cluster_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._identity import creator
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._image_digests import image_digests, is_pinned
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._invoker_nodes import invoker_nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._role_checks import (
    health_problems,
    jar_problems,
    settings_problems,
)


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_addon_health": addon_health,
            "_address_in": address_in,
            "_alternative_names": alternative_names,
            "_certificate_is_current": certificate_is_current,
            "_certified_addresses": certified_addresses,
            "_eks_cluster_plan": eks_cluster_plan,
            "_eks_role_binding_problems": binding_problems,
            "_eks_role_ownership_problems": ownership_problems,
            "_node_group_plan": node_group_plan,
            "_node_group_subnets": node_group_subnets,
            "_eks_ingress_plan": eks_ingress_plan,
            "_invoker_nodes": invoker_nodes,
            "_openwhisk_api_host": api_host,
            "_openwhisk_client_files": client_files,
            "_openwhisk_cluster_problems": cluster_problems,
            "_openwhisk_creator": creator,
            "_openwhisk_image_digests": image_digests,
            "_openwhisk_is_pinned": is_pinned,
            "_openwhisk_health_problems": health_problems,
            "_openwhisk_jar_problems": jar_problems,
            "_openwhisk_settings_problems": settings_problems,
            "_scheme_problem": scheme_problem,
            "_small_node_groups": _small_node_groups,
            "_source_ranges": source_ranges,
            "_storage_class_plan": storage_class_plan,
            "_workload_problem": workload_problem,
        }
