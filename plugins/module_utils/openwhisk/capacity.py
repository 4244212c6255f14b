# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Computes how many NameNodes fit on the invoker nodes, from the EC2 description of an instance type."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

# What an EKS node reserves: the Amazon Linux 2023 rule for kubelet and runtime, and the eviction threshold
RESERVED_MIB, RESERVED_MIB_EACH_POD = 255, 11
EVICTION_MIB = 100
RESERVED_MILLICPUS = (60, 10, 5, 5)
RESERVED_HALF_MILLICPUS_LATER = 5
# The share of instance memory used by firmware and kernel, as Karpenter estimates it
KERNEL_SHARE = 0.075
# Reserved on each node for add-ons: their DaemonSets, and one pod of each of their Deployments
ADDON_MILLICPUS, ADDON_MIB = 340, 512
# Pool memory beyond the NameNodes', for small actions: the probe of verify.yml and the invoker's health check
_HEADROOM_MB = 512
MEMORY_FORM = re.compile(r"\s*(\d+)\s*([KMG])B?\s*", re.IGNORECASE)
KIB = {"K": 1, "M": 1024, "G": 1024 * 1024}


@dataclass(frozen=True)
class Room:
    """CPU and memory: a node's capacity for actions, or what one NameNode needs."""

    millicpus: int
    memory_mib: int

    def holds(self, pod: Room) -> int:
        """How many pods of this size fit."""
        return max(min(self.millicpus // pod.millicpus, self.memory_mib // pod.memory_mib), 0)


LEAST = Room(1000, 10000)
"""The smallest size that is ever recommended, since the published λFS NameNodes have a 7500 MB heap."""


@dataclass(frozen=True)
class Nodes:
    """The invoker nodes, with the capacity of each in `room`."""

    instance_type: str
    count: int
    room: Room

    def holds(self, pod: Room) -> int:
        """How many pods of this size fit on all nodes together."""
        return self.count * self.room.holds(pod)


def room_for_actions(instance: Mapping[str, Any], invoker_mib: int) -> Room:
    """The capacity of a node of an instance type for action pods.

    Args:
        instance: an item of ``InstanceTypes`` of DescribeInstanceTypes.
        invoker_mib: memory of an invoker, which runs on the same nodes.
    """
    vcpus: int = instance["VCpuInfo"]["DefaultVCpus"]
    network = instance["NetworkInfo"]
    pods = network["MaximumNetworkInterfaces"] * (network["Ipv4AddressesPerInterface"] - 1) + 2
    reserved = sum(RESERVED_MILLICPUS[:vcpus])
    reserved += max(vcpus - len(RESERVED_MILLICPUS), 0) * RESERVED_HALF_MILLICPUS_LATER // 2
    memory = int(instance["MemoryInfo"]["SizeInMiB"] * (1 - KERNEL_SHARE))
    memory -= RESERVED_MIB + RESERVED_MIB_EACH_POD * pods + EVICTION_MIB + ADDON_MIB + invoker_mib
    return Room(max(vcpus * 1000 - reserved - ADDON_MILLICPUS, 0), max(memory, 0))


def problem(nodes: Nodes, pod: Room, deployments: int, waiting: int = 0) -> str:
    """Why the deployments do not fit and how to fix it, or an empty string.

    Args:
        pod: the size of a NameNode.
        deployments: NameNodes that must run at the same time, one for each deployment.
        waiting: stem cells, each the size of a NameNode.
    """
    needed, found = deployments + waiting, nodes.holds(pod)
    if needed <= found:
        return ""
    cells = f" and {waiting} stem cells" if waiting else ""
    advice = []
    each = nodes.room.holds(pod)
    if each:
        advice.append(f"set lambdafs_eks_invoker_count to {-(-needed // each)}")
    share = -(-needed // nodes.count) if nodes.count else 0
    if share and nodes.room.holds(LEAST) >= share:
        most = Room(nodes.room.millicpus // share, nodes.room.memory_mib // share)
        lower = []
        if most.memory_mib < pod.memory_mib:
            lower.append(f"eks_openwhisk_namenode_memory_mb to {most.memory_mib}")
        if most.millicpus < pod.millicpus:
            lower.append(f"eks_openwhisk_namenode_millicpus to {most.millicpus}")
        advice.append(f"lower {' and '.join(lower)}")
    return (
        f"{nodes.count} invoker nodes of type {nodes.instance_type} can run {found} NameNodes of {pod.memory_mib} MB "
        f"and {pod.millicpus} millicores, expected capacity for {deployments} deployments{cells}; "
        f"{', or '.join(advice) or 'choose a larger lambdafs_eks_invoker_instance_type'}"
    )


def stem_cells(runtimes: Mapping[str, Sequence[Mapping[str, Any]]], kind: str, memory_mb: int) -> tuple[int, str]:
    """The maximum number of NameNode stem cells per invoker, and their problem or an empty string.

    Args:
        runtimes: families of runtimes, as in OpenWhisk's manifest.
        kind: the NameNodes' kind.
        memory_mb: memory of a NameNode; OpenWhisk uses a stem cell only for actions of the very same memory.
    """
    entries = [entry for family in runtimes.values() for entry in family if entry.get("kind") == kind]
    cells = [cell for entry in entries for cell in entry.get("stemCells") or []]
    for cell in cells:
        if _kib(str(cell.get("memory", ""))) != memory_mb * KIB["M"]:
            return 0, (
                f"a stem cell of {kind} in eks_openwhisk_runtimes has memory {cell.get('memory')!r}, expected "
                f"'{memory_mb} MB' like the NameNodes, since a stem cell only serves actions with the same memory; "
                "correct or remove it"
            )
    most = [
        max(int(cell.get("initialCount", 0)), int((cell.get("reactive") or {}).get("maxCount", 0))) for cell in cells
    ]
    return sum(most), ""


def pool_memory_mb(nodes: Nodes, pod: Room, invokers: int) -> int:
    """The memory that each invoker can allocate to actions, so that together they do not overcommit the nodes.

    It includes headroom that is too small for another NameNode, if the nodes have that much memory left.
    """
    invokers = max(invokers, 1)
    share = max(nodes.holds(pod) * pod.memory_mib // invokers, pod.memory_mib)
    with_headroom = share - share % pod.memory_mib + _headroom_mb(pod)
    return max(share, min(with_headroom, nodes.count * nodes.room.memory_mib // invokers))


def _headroom_mb(pod: Room) -> int:
    return min(_HEADROOM_MB, pod.memory_mib - 1)


def missing_headroom_mb(pool_mb: int, pod: Room) -> int:
    """Return the memory that a pool full of NameNodes lacks for small actions. Without it, a NameNode is evicted."""
    return max(_headroom_mb(pod) - pool_mb % pod.memory_mib, 0)


def _kib(text: str) -> int | None:
    found = MEMORY_FORM.fullmatch(text)
    return int(found[1]) * KIB[found[2].upper()] if found else None
