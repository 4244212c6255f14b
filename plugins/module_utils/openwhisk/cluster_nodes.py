# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Computes what the nodes of the user's own Kubernetes cluster can run, from their Node objects."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from ..common.kubernetes import is_node_ready, name_of
from ..helm.node_volumes import HOSTNAME
from .capacity import ADDON_MIB, ADDON_MILLICPUS, Nodes, Room, pool_memory_mb
from .capacity_plan import capacity_plan
from .puller import ROLE

# Memory reserved for the controller, Kafka, ZooKeeper and CouchDB, because the chart sets no requests for them
_CORE_MIB = 4096
# Prefixes of the taints that Kubernetes, cloud controllers and Cilium set during an outage or a drain
_OUTAGE_TAINTS = ("node.kubernetes.io/", "node.cloudprovider.kubernetes.io/", "node.cilium.io/")
_PLATFORM = {"kubernetes.io/arch": "amd64", "kubernetes.io/os": "linux"}


@dataclass(frozen=True)
class _ClusterNodes(Nodes):
    """Nodes of different sizes. `room` is their mean."""

    rooms: tuple[Room, ...]

    def holds(self, pod: Room) -> int:
        return sum(room.holds(pod) for room in self.rooms)


def cluster_plan(given: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """`capacity_plan` for the `cluster_nodes` that can run NameNodes.

    Nodes that are down or cordoned do not count, but the pool of an installed release does not shrink because of them.

    Raises:
        ValueError: as `capacity_plan`.
    """
    label, installed = given["node_label"], given["installed_pool_memory_mb"]
    selected = _labeled(given["cluster_nodes"], label)
    if not selected:
        raise ValueError(
            f"none of the {len(given['cluster_nodes'])} Kubernetes nodes has the label openwhisk-role={label}, "
            "expected one for the NameNodes: label it, or set eks_openwhisk_affinity to false"
            if label
            else "the Kubernetes cluster has no nodes, expected one for the NameNodes: add it"
        )
    suitable = namenode_nodes(selected, label)
    available = _capacity([node for node in suitable if not _outage(node)], label, given["invoker_memory_mb"])
    planned = _capacity(suitable, label, given["invoker_memory_mb"]) if installed else available
    reasons = {name_of(node): _taint(node) or _platform(node) or _outage(node) for node in selected}
    skipped = ", ".join(f"{name} {reason}" for name, reason in sorted(reasons.items()) if reason)

    def explained_shortage(nodes: Nodes, pod: Room, deployments: int, waiting: int) -> str:
        found = _shortage(nodes, pod, deployments, waiting)
        return f"{found}. Not counted: {skipped}" if found and skipped else found

    result, warnings = capacity_plan(given, lambda: planned, explained_shortage)
    pod = Room(given["millicpus"], given["memory_mb"])
    if planned != available:
        pool = min(max(installed, pool_memory_mb(available, pod, given["invokers"])), result["pool_memory_mb"])
        result, warnings = capacity_plan(
            {**given, "pool_memory_mb": given["pool_memory_mb"] or pool}, lambda: planned, explained_shortage
        )
        result |= {"pool_memory_mb": pool, "namenodes": available.holds(pod)}
    if skipped:
        warnings.append(
            f"Kubernetes nodes that cannot run NameNodes: {skipped}. The others can run {available.holds(pod)}, and "
            f"lambdafs_namenode_deployments is {given['deployments']}"
        )
    foreign = [name_of(node) for node in selected if _platform(node) and not _taint(node)]
    if foreign:
        warnings.append(
            f"OpenWhisk's own pods can be scheduled on {', '.join(foreign)}, expected only x86-64 Linux for their "
            "images: taint those nodes, or label only the others and set eks_openwhisk_affinity to true"
        )
    return result | {"node_selector": _PLATFORM if foreign else {}}, warnings


def volume_candidates(nodes: Sequence[Mapping[str, Any]]) -> list[dict[str, str]]:
    """Return the nodes that could run CouchDB and Kafka now, those with the most memory first.

    Each has its name as `node`, its `hostname`, and the values of its label (`role`) and `taint` openwhisk-role.
    """
    return [
        {
            "node": name_of(node),
            "hostname": _labels(node).get(HOSTNAME, name_of(node)),
            "role": _labels(node).get(ROLE, ""),
            "taint": _taints(node).get(ROLE, ""),
        }
        for node in sorted(nodes, key=lambda node: (-_allocatable(node, "memory"), name_of(node)))
        if is_node_ready(node) and not node.get("spec", {}).get("unschedulable")
        if _taints(node).keys() <= {ROLE} and not _platform(node)
    ]


def namenode_nodes(nodes: Sequence[Mapping[str, Any]], label: str) -> list[Mapping[str, Any]]:
    """The nodes that can run NameNodes, also if they are down or cordoned. An empty `label` selects all."""
    return [node for node in _labeled(nodes, label) if not _taint(node) and not _platform(node)]


def _labeled(nodes: Sequence[Mapping[str, Any]], label: str) -> list[Mapping[str, Any]]:
    return [node for node in nodes if label in ("", _labels(node).get(ROLE))]


def _capacity(nodes: Sequence[Mapping[str, Any]], label: str, invoker_mib: int) -> Nodes:
    """Return the nodes' capacity for actions. Without a `label`, OpenWhisk's other pods share these nodes."""
    count = max(len(nodes), 1)
    # Every node reserves memory for an invoker, which can be scheduled on any, and for its share of the other pods
    reserved_mib = ADDON_MIB + invoker_mib + (0 if label else _CORE_MIB // count)
    rooms = tuple(
        Room(
            max(int(_allocatable(node, "cpu") * 1000) - ADDON_MILLICPUS, 0),
            max(int(_allocatable(node, "memory")) // 2**20 - reserved_mib, 0),
        )
        for node in nodes
    )
    mean = Room(sum(one.millicpus for one in rooms) // count, sum(one.memory_mib for one in rooms) // count)
    return _ClusterNodes("", len(rooms), mean, rooms)


def _shortage(nodes: Nodes, pod: Room, deployments: int, waiting: int) -> str:
    """Return why the deployments do not fit, or an empty string. Unlike `capacity.problem`, it gives no EC2 advice."""
    if deployments + waiting <= (found := nodes.holds(pod)):
        return ""
    cells = f" and {waiting} stem cells" if waiting else ""
    return (
        f"{nodes.count} Kubernetes nodes with a mean of {nodes.room.memory_mib} MB and {nodes.room.millicpus} "
        f"millicores for actions can run {found} NameNodes of {pod.memory_mib} MB and {pod.millicpus} millicores, "
        f"expected capacity for {deployments} deployments{cells}; add nodes, or lower lambdafs_namenode_deployments, "
        "eks_openwhisk_namenode_memory_mb or eks_openwhisk_namenode_millicpus"
    )


def _taint(node: Mapping[str, Any]) -> str:
    """Describe a node's permanent taint, or return an empty string. Action pods tolerate no taint."""
    return next((f"has the taint {key}" for key in _taints(node) if not key.startswith(_OUTAGE_TAINTS)), "")


def _platform(node: Mapping[str, Any]) -> str:
    reported = node.get("status", {}).get("nodeInfo", {})
    found = [*map(_labels(node).get, _PLATFORM), reported.get("architecture"), reported.get("operatingSystem")]
    return next((f"is {one}" for one in found if one and one not in _PLATFORM.values()), "")


def _outage(node: Mapping[str, Any]) -> str:
    if not is_node_ready(node):
        return "is not ready"
    if node.get("spec", {}).get("unschedulable"):
        return "is cordoned"
    return next((f"has the taint {key}" for key in _taints(node)), "")


def _taints(node: Mapping[str, Any]) -> dict[str, str]:
    taints = node.get("spec", {}).get("taints") or []
    return {one["key"]: one.get("value", "") for one in taints if one["effect"] != "PreferNoSchedule"}


def _labels(node: Mapping[str, Any]) -> Mapping[str, str]:
    found: Mapping[str, str] = node["metadata"].get("labels", {})
    return found


def _allocatable(node: Mapping[str, Any], resource: str) -> Decimal:
    from kubernetes.utils import parse_quantity

    quantity = node.get("status", {}).get("allocatable", {}).get(resource, "0")
    parse: Any = parse_quantity
    return Decimal(parse(quantity))
