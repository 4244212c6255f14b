# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The capacity for NameNodes of a Kubernetes cluster that the user runs, from its Node objects."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import (
    ADDON_MIB,
    ADDON_MILLICPUS,
    Nodes,
    Room,
)

# The heaps of controller, Kafka and ZooKeeper with their overhead, and CouchDB. The chart requests nothing for them
_CORE_MIB = 4096
# Outages and drains must not resize the invoker's pool. OpenWhisk's pods tolerate the taint `dedicated`
_IGNORED_TAINTS = ("node.kubernetes.io/", "dedicated")


@dataclass(frozen=True)
class _ClusterNodes(Nodes):
    """Nodes of different sizes. `room` is their mean."""

    rooms: tuple[Room, ...]

    def holds(self, pod: Room) -> int:
        return sum(room.holds(pod) for room in self.rooms)


def cluster_nodes(objects: Sequence[Mapping[str, Any]], label: str, invoker_mib: int) -> Nodes:
    """The nodes that can run NameNodes.

    Args:
        objects: all Node objects.
        label: the value of `openwhisk-role` that selects them; empty if OpenWhisk's other pods share all nodes.
        invoker_mib: memory of an invoker.

    Raises:
        ValueError: there is no such node.
    """
    usable = [
        node
        for node in objects
        if label in ("", node["metadata"].get("labels", {}).get("openwhisk-role")) and not _is_tainted(node)
    ]
    if not usable:
        selected = f"the label openwhisk-role={label} and " if label else ""
        raise ValueError(
            f"none of the {len(objects)} Kubernetes nodes has {selected}no taint, expected one for the NameNodes: "
            f"{'label it, or set eks_openwhisk_affinity to false' if label else 'add a node, or remove a taint'}"
        )
    # Any node may get the invoker, and each gets a share of the other pods
    reserved_mib = ADDON_MIB + invoker_mib + (0 if label else _CORE_MIB // len(usable))
    rooms = tuple(
        Room(
            max(int(_allocatable(node, "cpu") * 1000) - ADDON_MILLICPUS, 0),
            max(int(_allocatable(node, "memory")) // 2**20 - reserved_mib, 0),
        )
        for node in usable
    )
    mean = Room(sum(one.millicpus for one in rooms) // len(rooms), sum(one.memory_mib for one in rooms) // len(rooms))
    return _ClusterNodes("", len(rooms), mean, rooms)


def shortage(nodes: Nodes, pod: Room, deployments: int, waiting: int) -> str:
    """Like `capacity.problem`, without the advice about EC2."""
    if deployments + waiting <= (found := nodes.holds(pod)):
        return ""
    cells = f" and {waiting} stem cells" if waiting else ""
    return (
        f"{nodes.count} Kubernetes nodes with a mean of {nodes.room.memory_mib} MB and {nodes.room.millicpus} "
        f"millicores for actions can run {found} NameNodes of {pod.memory_mib} MB and {pod.millicpus} millicores, "
        f"expected capacity for {deployments} deployments{cells}; add nodes, or lower lambdafs_namenode_deployments, "
        "eks_openwhisk_namenode_memory_mb or eks_openwhisk_namenode_millicpus"
    )


def _is_tainted(node: Mapping[str, Any]) -> bool:
    taints = node.get("spec", {}).get("taints") or []
    return any(one["effect"] != "PreferNoSchedule" and not one["key"].startswith(_IGNORED_TAINTS) for one in taints)


def _allocatable(node: Mapping[str, Any], resource: str) -> Decimal:
    from kubernetes.utils import parse_quantity

    quantity = node.get("status", {}).get("allocatable", {}).get(resource, "0")
    return Decimal(parse_quantity(quantity))  # type: ignore[no-untyped-call] # the client has no types
