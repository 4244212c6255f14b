# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sizes the invokers' pools and the NameNodes' concurrency for the invoker nodes."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._placement import (
    MAX_CONCURRENCY,
    UPSTREAM_CONCURRENCY,
    Pools,
    placement_warning,
    safe_concurrency,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import (
    Nodes,
    Room,
    pool_memory_mb,
    problem,
    stem_cells,
)


def capacity_plan(
    given: Mapping[str, Any],
    read_nodes: Callable[[], Nodes],
    shortage: Callable[[Nodes, Room, int, int], str] = problem,
) -> tuple[dict[str, Any], list[str]]:
    """The result and the warnings of `openwhisk_capacity_info` for its arguments.

    Args:
        given: those arguments.
        read_nodes: called once they are known to be valid.
        shortage: returns why the deployments do not fit on the nodes.

    Raises:
        ValueError: an argument is invalid, or the nodes do not hold one NameNode of each deployment.
    """
    for name, least in (("memory_mb", 1), ("millicpus", 1), ("concurrency", 0)):
        if given[name] < least:
            raise ValueError(f"{name} is {given[name]}, expected {least} or more")
    nodes = read_nodes()
    pod, invokers = Room(given["millicpus"], given["memory_mb"]), given["invokers"]
    cells, wrong = stem_cells(given["runtimes"], given["kind"], pod.memory_mib)
    if lacking := wrong or shortage(nodes, pod, given["deployments"], cells * invokers):
        raise ValueError(lacking)
    pool = pool_memory_mb(nodes, pod, invokers)
    actions = [f"{given['prefix']}{number}" for number in range(given["deployments"])]
    slots = (given["pool_memory_mb"] or pool) // pod.memory_mib - cells
    pools = Pools.of(actions, invokers, slots, given["scheduler"])
    # The scheduler adds NameNodes regardless of their concurrency
    safe = safe_concurrency(pools, given["max_concurrency"]) if not given["scheduler"] else 0
    concurrency = given["concurrency"] or safe or min(UPSTREAM_CONCURRENCY, given["max_concurrency"])
    warnings = [placement_warning(pools)]
    if concurrency < safe:
        warnings.append(
            f"eks_openwhisk_namenode_concurrency is {concurrency}, expected {safe} or more for {len(actions)} "
            f"deployments in pools of {slots} NameNodes; under load, they can evict each other: set it to 0"
        )
    if concurrency > MAX_CONCURRENCY:
        warnings.append(
            f"eks_openwhisk_namenode_concurrency is {concurrency}, expected at most {MAX_CONCURRENCY} for the default "
            "NameNode image; under load, further requests hang and OpenWhisk destroys the NameNode: set it to 0, "
            "unless your image accepts more"
        )
    most = min(nodes.holds(pod), slots * invokers)
    if given["api_slots"] is not None and most > given["api_slots"]:
        warnings.append(
            f"the invoker nodes can run {most} NameNodes, expected at most the {given['api_slots']} API slots that "
            "NDB has left for them; the others would fail to start: lower lambdafs_eks_invoker_count, or "
            f"ndb_mgmd_reserved_datanodes by {most - given['api_slots']}"
        )
    result = {
        "namenodes": nodes.holds(pod),
        "pool_memory_mb": pool,
        "concurrency": concurrency,
        "namenode_size": {"memory_mb": pod.memory_mib, "millicpus": pod.millicpus},
    }
    return result, [warning for warning in warnings if warning]
