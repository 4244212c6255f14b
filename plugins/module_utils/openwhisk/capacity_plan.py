# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sizes the invokers' pools and the NameNodes' limits for the invoker nodes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from ..file_system.hadoop_properties import write_only_deployments
from .capacity import Nodes, Room, missing_headroom_mb, pool_memory_mb, problem, stem_cells
from .limits import Load, limits_problem, shared_limits
from .placement import MAX_CONCURRENCY, UPSTREAM_CONCURRENCY, Pools, placement_warning


def capacity_plan(
    given: Mapping[str, Any],
    read_nodes: Callable[[], Nodes],
    shortage: Callable[[Nodes, Room, int, int], str] = problem,
) -> tuple[dict[str, Any], list[str]]:
    """The result and the warnings of `_openwhisk_capacity_info` for its arguments.

    Args:
        given: the module's arguments.
        read_nodes: returns the nodes. It is called only if the arguments are valid.
        shortage: returns why the deployments do not fit on the nodes.

    Raises:
        ValueError: an argument is invalid, or the nodes hold too few NameNodes.
    """
    for name, least in (("memory_mb", 1), ("millicpus", 1), ("concurrency", 0), ("limit", 0), ("write_limit", 0)):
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
    most = min(nodes.holds(pod) - cells * invokers, slots * invokers)
    room = most if given["api_slots"] is None else min(most, given["api_slots"])
    concurrency = given["concurrency"] or min(UPSTREAM_CONCURRENCY, given["max_concurrency"])
    limits = _limits(given, room, pools)
    result = {
        "namenodes": nodes.holds(pod),
        "room": room,
        "pool_memory_mb": pool,
        "concurrency": concurrency,
        "queue": {"concurrency": concurrency, "limits": dict(zip(actions, limits, strict=True))},
        "namenode_size": {"memory_mb": pod.memory_mib, "millicpus": pod.millicpus},
    }
    warnings = [placement_warning(pools), *_warnings(given, most)]
    missing_mb = given["pool_memory_mb"] and missing_headroom_mb(given["pool_memory_mb"], pod)
    if missing_mb and sum(limits) >= slots * invokers > len(limits):
        warnings.append(
            f"a pool of {given['pool_memory_mb']} MB is full with every deployment at its limit, expected room for "
            "OpenWhisk's small actions too; the last NameNode then evicts a busy one: set eks_openwhisk_pool_memory_mb "
            f"to {given['pool_memory_mb'] + missing_mb}, or to 0"
        )
    return result, [warning for warning in warnings if warning]


def _limits(given: Mapping[str, Any], room: int, pools: Pools) -> list[int]:
    """Return each deployment's limit: the reading deployments, then the write-only ones, then 1 for unused ones."""
    used = min(given["used_deployments"] or given["deployments"], given["deployments"])
    writing = max(write_only_deployments(used, given["write_only_deployments"]), 0)
    load = Load(used - writing, writing, given["mixed_load"])
    limit, write_limit = shared_limits(load, min(room, pools.even_room), given["limit"], given["write_limit"])
    if too_high := limits_problem(load, room, limit, write_limit):
        raise ValueError(too_high)
    return [limit] * load.reading + [write_limit] * load.writing + [1] * (given["deployments"] - used)


def _warnings(given: Mapping[str, Any], most: int) -> Iterator[str]:
    """Return the warnings about capacity. `most` is the number of NameNodes that the nodes and pools hold."""
    if given["scheduler"]:
        yield (
            "OpenWhisk's scheduler starts a NameNode for each waiting request, so a deployment can exceed its limit "
            "and fill the pool; to enforce the limits, set eks_openwhisk_scheduler to false"
        )
    elif given["invokers"] > 1:
        yield (
            f"{given['invokers']} invokers each start their own NameNodes, so a deployment can exceed its limit or be "
            "evicted; to enforce the limits, set eks_openwhisk_invoker_replicas to 1"
        )
    if given["concurrency"] > MAX_CONCURRENCY:
        yield (
            f"eks_openwhisk_namenode_concurrency is {given['concurrency']}, expected at most {MAX_CONCURRENCY} for the "
            "default NameNode image; under load, further requests hang and OpenWhisk destroys the NameNode: set it to "
            "0, unless your image accepts more"
        )
    if given["api_slots"] is not None and most > given["api_slots"]:
        yield (
            f"the invoker nodes can run {most} NameNodes, expected at most the {given['api_slots']} API slots that "
            "NDB has left for them; the limits leave the other room unused: lower lambdafs_eks_invoker_count, or "
            f"ndb_mgmd_reserved_datanodes by {most - given['api_slots']}"
        )
