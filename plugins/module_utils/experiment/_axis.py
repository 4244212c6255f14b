# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The axis of an experiment: the one setting that it varies, and what each value changes.

A setting of the benchmarks only changes the runs. A setting of the deployment is a row of `DEPLOYMENT_AXES`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from copy import deepcopy
from dataclasses import dataclass
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config import HOPSFS, LAMBDAFS
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties import (
    WRITE_ONLY_DEPLOYMENTS,
    deployment_properties,
)

Definition = Mapping[str, Any]

HOPSFS_CACHE = "hopsfs_cache"
DEPLOYMENTS, HOPSFS_NAMENODES = "namenode_deployments", "hopsfs_namenodes"
LIMIT, WRITE_LIMIT = "eks_openwhisk_namenode_limit", "eks_openwhisk_namenode_write_limit"
TOTAL_LIMIT = "eks_openwhisk_concurrent_invocations"
NAMENODE_MEMORY = "eks_openwhisk_namenode_memory_mb"
# The key in a definition's `deployment` and in a run's labels; true where it is missing
SCHEDULER = "scheduler"
CONCURRENCY, POOL_MEMORY = "eks_openwhisk_namenode_concurrency", "eks_openwhisk_pool_memory_mb"
SCALE_OUT = "scale_out"


@dataclass(frozen=True)
class Axis:
    """A setting of the deployment that an experiment can vary.

    Attributes:
        label: its name in figures.
        systems: the systems that it affects.
        place: the keys under which a definition holds its value. From there it reaches the labels of a run.
        properties: the properties of hdfs-site.xml for a definition, a system and a value. They must be ones that the
            roles manage, or they would not be restored.
        is_variable: whether it is the variable of the role eks_openwhisk with the same name.
    """

    label: str
    systems: tuple[str, ...]
    place: tuple[str, ...]
    properties: Callable[[Definition, str, int], Mapping[str, int]] = lambda _definition, _system, _value: {}
    is_variable: bool = False


def _deployment_properties(definition: Definition, _system: str, count: int) -> dict[str, int]:
    return deployment_properties(count, definition.get("write_only_deployments", WRITE_ONLY_DEPLOYMENTS))


def _cache_properties(_definition: Definition, system: str, entries: int) -> dict[str, int]:
    return {"serverless.metadatacache.capacity" if system == LAMBDAFS else "metadatacache.capacity": entries}


DEPLOYMENT_AXES: Mapping[str, Axis] = {
    DEPLOYMENTS: Axis(
        "NameNode deployments",
        (LAMBDAFS,),
        ("deployment", "namenodes"),
        _deployment_properties,
    ),
    "eks_openwhisk_namenode_millicpus": Axis(
        "CPU of a NameNode (millicores)", (LAMBDAFS,), ("deployment", "namenode_size", "millicpus"), is_variable=True
    ),
    NAMENODE_MEMORY: Axis(
        "memory of a NameNode (MB)", (LAMBDAFS,), ("deployment", "namenode_size", "memory_mb"), is_variable=True
    ),
    CONCURRENCY: Axis(
        "concurrent HTTP requests of a NameNode", (LAMBDAFS,), ("deployment", "concurrency"), is_variable=True
    ),
    LIMIT: Axis("limit on the NameNodes of a deployment", (LAMBDAFS,), ("deployment", "limit"), is_variable=True),
    # OpenWhisk's scheduler applies this limit to the containers of a namespace. Without it, the controller limits the
    # requests in flight instead, and nothing counts the NameNodes, which serve most requests over TCP
    TOTAL_LIMIT: Axis(
        "auto-scaling limit (NameNodes in total)", (LAMBDAFS,), ("deployment", "namenode_limit"), is_variable=True
    ),
    "cache_entries": Axis(
        "cache size of a NameNode (entries)",
        (LAMBDAFS, HOPSFS_CACHE),
        ("deployment", "cache_entries"),
        _cache_properties,
    ),
    HOPSFS_NAMENODES: Axis("HopsFS NameNodes", (HOPSFS, HOPSFS_CACHE), (HOPSFS_NAMENODES,)),
    "lambdafs_hopsfs_handlers": Axis(
        "RPC handlers of a NameNode",
        (HOPSFS, HOPSFS_CACHE),
        ("deployment", "hopsfs_handlers"),
        lambda _definition, _system, count: {"dfs.namenode.handler.count": count},
    ),
}
_BENCHMARK_LABELS = {
    "threads": "client threads on each VM",
    "workload_threads": "client threads on each VM",
    "workload_kill_interval": "seconds between kills (0: none)",
}


def axis_of(definition: Definition) -> tuple[str, list[Any]]:
    """The name of the varied setting and its ascending values; both are empty if nothing is varied."""
    # Stored definitions may be older than the key `axis`
    axis = definition.get("axis") or {DEPLOYMENTS: definition[DEPLOYMENTS]}
    ((name, values),) = axis.items()
    return (name, list(values)) if values else ("", [])


def label_of(name: str) -> str:
    """What figures call a setting."""
    return DEPLOYMENT_AXES[name].label if name in DEPLOYMENT_AXES else _BENCHMARK_LABELS.get(name, name)


def points_of(definition: Definition) -> list[tuple[Any, Definition]]:
    """Each value of the axis with the definition that has this value. Without an axis, one point of value 0."""
    name, values = axis_of(definition)
    return [(value, _with_value(definition, name, value)) for value in values] or [(0, definition)]


def _with_value(definition: Definition, name: str, value: Any) -> Definition:
    if name not in DEPLOYMENT_AXES:
        operations = {operation: {**own, name: value} for operation, own in definition["operations"].items()}
        return {**definition, "operations": operations}
    *parents, key = DEPLOYMENT_AXES[name].place
    target = point = {**definition, "deployment": deepcopy(definition.get("deployment", {}))}
    for parent in parents:
        target = target.setdefault(parent, {})
    target[key] = value
    if name == TOTAL_LIMIT:
        point["deployment"][SCHEDULER] = True
    return point


def scales_out(definition: Definition, system: str) -> bool:
    """Whether the key `scale_out` applies. The scheduler adds NameNodes regardless of the limits."""
    uses_scheduler = definition["deployment"].get(SCHEDULER, True) or axis_of(definition)[0] == TOTAL_LIMIT
    return system == LAMBDAFS and not uses_scheduler and bool(definition.get(SCALE_OUT))


def changes_of(definition: Definition, system: str, value: Any) -> dict[str, Any]:
    """What the role applies before it measures a point.

    Returns:
        `reconfigure`, whether the deployment changes at all; `properties` of hdfs-site.xml; `variables` of the
        role eks_openwhisk; `load`, the deployments that share the room for NameNodes; `changes_release`, whether
        those two apply; and `starts_namenodes`, whether each deployment needs its NameNode before the load.
    """
    name, _values = axis_of(definition)
    axis = DEPLOYMENT_AXES.get(name)
    variables: dict[str, Any] = {name: value} if axis and axis.is_variable else {}
    scale_out = scales_out(definition, system)
    # With scale_out, only the deployments that an operation loads share the room
    load = {
        "is_mixed": not scale_out or "random_workload" in definition["operations"],
        "deployments": value if scale_out and name == DEPLOYMENTS else 0,
    }
    if name == TOTAL_LIMIT:
        # The scheduler does not count a paused container, but on Kubernetes its NameNode keeps serving over TCP
        variables["eks_openwhisk_pause_grace"] = "24 hours"
        if not definition["deployment"].get(SCHEDULER, True):
            variables["eks_openwhisk_scheduler"] = True
    return {
        "reconfigure": axis is not None or scale_out,
        "properties": dict(axis.properties(definition, system, value)) if axis else {},
        "variables": variables,
        "load": load,
        "changes_release": bool(variables) or scale_out,
        "starts_namenodes": name == TOTAL_LIMIT or scale_out,
    }


def point_variables(point: Mapping[str, Any], namenode_properties: Mapping[str, Any]) -> dict[str, Any]:
    """The variables that apply a result of `changes_of`. Its properties are added to the deployment's own."""
    if not point["properties"]:
        return dict(point["variables"])
    hdfs_site = {**(namenode_properties.get("hdfs_site") or {}), **point["properties"]}
    return {**point["variables"], "file_system_namenode_properties": {**namenode_properties, "hdfs_site": hdfs_site}}


def axis_problem(definition: Definition, deployments: int, allows_scheduler: bool, overrides_limit: bool) -> str:
    """Why the deployment cannot take the values of the axis, or empty. The flags describe `eks_openwhisk_values`."""
    if (most := max(definition[DEPLOYMENTS], default=0)) > deployments:
        return (
            f"{DEPLOYMENTS} asks for {most}, expected no more than the {deployments} of the deployment: raise "
            "lambdafs_namenode_deployments and run site.yml, or remove that number"
        )
    name, values = axis_of(definition)
    if name == TOTAL_LIMIT and (min(values) < deployments or not allows_scheduler or overrides_limit):
        return (
            f"The axis {name} starts at {min(values)}, expected at least one NameNode for each of the {deployments} "
            "deployments, and neither scheduler.enabled=false nor whisk.limits.actionsInvokesConcurrent in "
            "eks_openwhisk_values: correct the axis or those settings"
        )
    return ""
