# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the settings whose default would move a deployment or widen its exposure. Makes no AWS calls.

The deployment's resources show how it was configured, so this needs no record and holds for every release.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from ipaddress import ip_network
from typing import Any

from ...common.aws_resources import Resource, select_security_group, user_subnet_ids
from ...settings.endpoint_ranges import endpoint_ranges
from ..network.ssh_access import configured_ranges

Settings = Mapping[str, Any]

_SUBNETS = "lambdafs_subnet_ids"
_OPERATORS = "lambdafs_operator_cidrs"
_ENDPOINT = "lambdafs_eks_endpoint_cidrs"
_PUBLIC = "lambdafs_eks_endpoint_public"
_PRIVATE = "lambdafs_eks_endpoint_private"
_LOGGING = "lambdafs_eks_logging"
_MODE = "lambdafs_eks_authentication_mode"


def group_problems(
    groups: Sequence[Resource], cluster_name: str, settings: Settings, omitted: Collection[str]
) -> list[str]:
    """Compare the settings with the security group of the deployment's VMs.

    Args:
        groups: the groups that the deployment has created for its VMs; at least one.
        cluster_name: the name of the deployment.
        settings: the values of this run, by name.
        omitted: the names of those that the user has not set.
    """
    name = "lambdafs_security_group_name"
    group = select_security_group(groups, settings[name], cluster_name)
    if not group:
        return [renamed_problem(name, groups[0]["group_name"], settings[name])]
    problems = []
    if (subnets := user_subnet_ids([group])) != list(settings[_SUBNETS]):
        problems.append(renamed_problem(_SUBNETS, json.dumps(subnets), json.dumps(settings[_SUBNETS])))
    if (ranges := configured_ranges(group)) and _OPERATORS in omitted and not settings[_OPERATORS]:
        problems.append(_omission(_OPERATORS, ranges, []))
    return problems


def renamed_problem(setting: str, found: str, wanted: str) -> str:
    """The message for a setting with which the run would create resources in a second place."""
    return (
        f"Found the deployment with {setting} {found}, expected {wanted}, but it cannot move: pass the "
        f"deployment's settings file, or set {setting} to {found}."
    )


def cluster_problems(cluster: Resource, group: Resource, settings: Settings, omitted: Collection[str]) -> list[str]:
    """Compare the settings with the deployment's EKS cluster. `group` is the security group of its VMs."""
    return [
        _omission(name, found, settings[name])
        for name, found in _weakened(cluster, configured_ranges(group), settings, omitted)
        if name in omitted
    ]


def _weakened(
    cluster: Resource, operators: Sequence[str], settings: Settings, omitted: Collection[str]
) -> Iterator[tuple[str, Any]]:
    """The name and present value of each setting whose default the run would apply to the cluster's disadvantage."""
    network = cluster["resources_vpc_config"]
    for name, key in ((_PUBLIC, "endpoint_public_access"), (_PRIVATE, "endpoint_private_access")):
        if settings[name] and not network[key]:
            yield name, False
    ranges = sorted(network.get("public_access_cidrs", []))
    if settings[_PUBLIC] and network["endpoint_public_access"] and not _covers(ranges, settings[_ENDPOINT]):
        is_default = sorted(settings[_ENDPOINT]) == sorted(endpoint_ranges(settings[_OPERATORS]))
        follows_operators = ranges == endpoint_ranges(operators) and (settings[_OPERATORS] or _OPERATORS not in omitted)
        if is_default and not follows_operators:
            yield _ENDPOINT, ranges
    setups = cluster.get("logging", {}).get("cluster_logging", [])
    logs = sorted(log for setup in setups if setup["enabled"] for log in setup["types"])
    if logs and not settings[_LOGGING]:
        yield _LOGGING, logs
    mode = cluster.get("access_config", {}).get("authentication_mode", settings[_MODE])
    if mode != settings[_MODE] == "API_AND_CONFIG_MAP":
        yield _MODE, mode


def _covers(ranges: Sequence[str], others: Sequence[str]) -> bool:
    networks = [ip_network(cidr) for cidr in ranges]
    return all(
        any(other.overlaps(network) and other.prefixlen >= network.prefixlen for network in networks)
        for other in map(ip_network, others)
    )


def _omission(name: str, found: Any, default: Any) -> str:
    return (
        f"Found the deployment with {name} {json.dumps(found)}, expected this run to set it, since the default "
        f"{json.dumps(default)} would replace that: pass the deployment's settings file, or set the wanted value."
    )
