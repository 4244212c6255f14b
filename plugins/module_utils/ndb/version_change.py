# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rejects other binaries for a node of an existing cluster, unless the run is an upgrade. None can be undone."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..software.planning import Host
from .nodes import DATANODE, connectstring, of_kind

_UPGRADE = "playbooks/upgrade.yml (in your own playbook: take a backup, and set ndb_common_upgrade)"


def started_versions(host: Host, nodes: Sequence[Mapping[str, Any]]) -> list[str]:
    """The versions of the started data nodes; empty if no management server answers."""
    managers = connectstring(nodes, host["ndb_common_mgmd_port"])
    cluster = host.inspect("lambdafs.cluster.ndb_cluster_info", connectstring=managers)
    return sorted({node["version"] for node in of_kind(cluster["nodes"], DATANODE) if node["state"] == "started"})


def _planned_version(plan: Mapping[str, Any]) -> str:
    """The version of an archive or an image; empty for packages, and if an archive's name has none."""
    server = plan["server"]
    found = re.search(r"\d+\.\d+\.\d+", plan["archive"]["name"]) if server["method"] == "archive" else None
    return found[0] if found else str(server["preinstalled_version"])


def _cluster_versions(host: Host, nodes: Sequence[Mapping[str, Any]]) -> list[str]:
    """The versions of the data nodes that have data. A new management server has no cluster to query."""
    names = (node["name"] for node in of_kind(nodes, DATANODE))
    plans = [plan for name in names for plan in host.registered([host.inputs["data_node_plan"]], name)]
    versions = {
        plan["server"]["package_version"] or _planned_version(plan)
        for plan in plans
        if plan["server"]["data_node"]["has_data"]
    }
    return sorted(filter(None, versions)) or started_versions(host, nodes)


def version_problems(host: Host, plan: Mapping[str, Any], program: str, has_data: bool = False) -> Iterator[str]:
    """Check one node's binary. `ndb_version_problems` checks the version of packages.

    Args:
        host: the node's host.
        plan: its CommonPlan.
        program: the node's binary.
        has_data: whether the node has data. After a first deployment that failed, the binaries may still change.
    """
    if host.inputs["upgrading"]:
        return
    server = plan["server"]
    present, version = server["unit_binaries"].get(program), _planned_version(plan)
    if program in server["replaced"] and (has_data or _cluster_versions(host, plan["nodes"])):
        yield (
            f"the settings select {server['paths'][program]}, expected the installed {present}: to upgrade NDB, run "
            f"{_UPGRADE}; to keep its version, set ndb_common_archive and ndb_common_install_method as before"
        )
    elif not present and version and (running := _cluster_versions(host, plan["nodes"])) and version not in running:
        yield (
            f"this new node would get NDB {version}, expected the cluster's {' or '.join(running)}: set "
            f"ndb_common_archive to that version, or use an image that has it; then upgrade with {_UPGRADE}"
        )
