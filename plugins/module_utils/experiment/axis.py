# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The axis of an experiment: the one setting that it varies, and what each value changes.

A setting of the benchmarks only changes the runs. A setting of the deployment is a row of `DEPLOYMENT_AXES`, or any
Hadoop property. A system that the axis does not affect has one point, whose value is None.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Mapping
from copy import deepcopy
from dataclasses import dataclass
from typing import Any

from ..benchmark.config import HOPSFS, LAMBDAFS
from ..common.java_value import as_text
from ..file_system.hadoop_properties import (
    NAMENODE_CACHE,
    WRITE_ONLY_DEPLOYMENTS,
    deployment_properties,
    random_http_properties,
)
from .properties import is_property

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
WRITE_ONLY = "lambdafs_write_only_deployments"
# The key in a point's `deployment` with the property that is the axis
PROPERTIES = "properties"
STRAGGLER_PROPERTY, HANDLERS_PROPERTY = "serverless.straggler.mitigation.enabled", "dfs.namenode.handler.count"
_ALL_SYSTEMS = (LAMBDAFS, HOPSFS, HOPSFS_CACHE)
# By the first part of a property's name. Any system may read the others
_READERS = {"serverless": (LAMBDAFS,), "metadatacache": (HOPSFS_CACHE,)}
_WORD = re.compile(r"[A-Za-z0-9_.,:/+$-]{1,200}")


@dataclass(frozen=True)
class Values:
    """The values that an axis accepts, and how a message describes them."""

    description: str
    accepts: Callable[[Any], bool]


def _is_property_value(value: Any) -> bool:
    if isinstance(value, str):
        return _WORD.fullmatch(value) is not None
    return isinstance(value, int) or (isinstance(value, float) and math.isfinite(value))


def _is_whole(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


REALS = Values("numbers", lambda value: _is_whole(value) or isinstance(value, float))
_COUNTS = Values("whole numbers of 1 or more", lambda value: _is_whole(value) and value >= 1)
_WHOLE_NUMBERS = Values("whole numbers of 0 or more", lambda value: _is_whole(value) and value >= 0)
_PERCENTAGES = Values("numbers from 0 to 100", lambda value: REALS.accepts(value) and 0 <= value <= 100)
_BOOLEANS = Values("true or false without quotes", lambda value: isinstance(value, bool))
_PROPERTY_VALUES = Values("numbers, booleans or words without spaces", _is_property_value)


@dataclass(frozen=True)
class Axis:
    """A setting of the deployment that an experiment can vary.

    Attributes:
        label: its name in figures.
        systems: the systems that it affects.
        place: the keys under which a definition holds its value. From there it reaches the labels of a run.
        properties: Hadoop's properties for a definition, a system and a value.
        is_variable: whether it is the variable of the role eks_openwhisk with the same name.
        values: what it accepts.
        is_for_clients: whether λFS's NameNodes keep their own values of the properties.
    """

    label: str
    systems: tuple[str, ...]
    place: tuple[str, ...]
    properties: Callable[[Definition, str, Any], Mapping[str, Any]] = lambda _definition, _system, _value: {}
    is_variable: bool = False
    values: Values = _COUNTS
    is_for_clients: bool = False


def _property(name: str) -> Callable[[Definition, str, Any], dict[str, Any]]:
    return lambda _definition, _system, value: {name: value}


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
        _property(HANDLERS_PROPERTY),
    ),
    "lambdafs_random_http_percent": Axis(
        "requests sent over HTTP at random (%)",
        (LAMBDAFS,),
        ("deployment", "random_http_percent"),
        lambda _definition, _system, percent: random_http_properties(percent),
        values=_PERCENTAGES,
        is_for_clients=True,
    ),
    "lambdafs_straggler_mitigation": Axis(
        "straggler mitigation",
        (LAMBDAFS,),
        ("deployment", "straggler_mitigation"),
        _property(STRAGGLER_PROPERTY),
        values=_BOOLEANS,
        is_for_clients=True,
    ),
    WRITE_ONLY: Axis(
        "write-only deployments",
        (LAMBDAFS,),
        ("deployment", "write_only_deployments"),
        _property("num.write-only.deployments"),
        values=_WHOLE_NUMBERS,
    ),
    "lambdafs_access_time_precision_ms": Axis(
        "precision of access times (ms; 0: none)",
        _ALL_SYSTEMS,
        ("deployment", "access_time_precision_ms"),
        _property("dfs.namenode.accesstime.precision"),
        values=_WHOLE_NUMBERS,
    ),
    "lambdafs_namenode_cache": Axis(
        "metadata cache", (LAMBDAFS,), ("deployment", "namenode_cache"), _property(NAMENODE_CACHE), values=_BOOLEANS
    ),
}
_BENCHMARK_LABELS = {
    "threads": "client threads on each VM",
    "workload_threads": "client threads on each VM",
    "workload_kill_interval": "seconds between kills (0: none)",
}


def deployment_axis(name: str) -> Axis | None:
    """The axis of this name; None for a setting of the benchmarks."""
    if not is_property(name):
        return DEPLOYMENT_AXES.get(name)
    systems = _READERS.get(name.partition(".")[0], _ALL_SYSTEMS)
    return Axis(name, systems, ("deployment", PROPERTIES, name), _property(name), values=_PROPERTY_VALUES)


def affects(name: str, system: str) -> bool:
    """Whether the axis of this name changes what a system measures."""
    axis = deployment_axis(name)
    return system in axis.systems if axis else bool(name)


def reported_value(value: Any) -> float | str | None:
    """A value of the axis as tables have it: a number, or a word as in Hadoop's files."""
    return value if value is None or REALS.accepts(value) else as_text(value)


def value_text(value: float | str | None) -> str:
    """A result of `reported_value` for readers."""
    return "any" if value is None else value if isinstance(value, str) else f"{value:.15g}"


def axis_of(definition: Definition) -> tuple[str, list[Any]]:
    """The name of the varied setting and its values in order; both are empty if nothing is varied."""
    # Stored definitions may be older than the key `axis`
    axis = definition.get("axis") or {DEPLOYMENTS: definition[DEPLOYMENTS]}
    ((name, values),) = axis.items()
    return (name, list(values)) if values else ("", [])


def label_of(name: str) -> str:
    """What figures call a setting."""
    return DEPLOYMENT_AXES[name].label if name in DEPLOYMENT_AXES else _BENCHMARK_LABELS.get(name, name)


def points_of(definition: Definition, system: str = "") -> list[tuple[Any, Definition]]:
    """Each value of the axis with the definition that has this value; one point if none affects the given system."""
    name, values = axis_of(definition)
    if not name or (system and not affects(name, system)):
        return [(None, definition)]
    return [(value, _with_value(definition, name, value)) for value in values]


def _with_value(definition: Definition, name: str, value: Any) -> Definition:
    if not (axis := deployment_axis(name)):
        operations = {operation: {**own, name: value} for operation, own in definition["operations"].items()}
        return {**definition, "operations": operations}
    *parents, key = axis.place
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
        `reconfigure`, whether the deployment changes at all; Hadoop's `properties` for the VMs, and
        `namenode_properties` for λFS's NameNodes; `variables` of the role eks_openwhisk; `load`, the deployments that
        share the room for NameNodes; `changes_release`, whether those two apply; and `starts_namenodes`, whether each
        deployment needs its NameNode before the load.
    """
    name = "" if value is None else axis_of(definition)[0]
    axis = deployment_axis(name)
    properties = dict(axis.properties(definition, system, value)) if axis else {}
    variables: dict[str, Any] = {name: value} if axis and axis.is_variable else {}
    scale_out = scales_out(definition, system)
    # With scale_out, only the deployments that an operation loads share the room
    load = {
        "is_mixed": not scale_out or "random_workload" in definition["operations"],
        "deployments": value if scale_out and name == DEPLOYMENTS else 0,
        **({"write_only": value} if name == WRITE_ONLY else {}),
    }
    if name == TOTAL_LIMIT:
        # The scheduler does not count a paused container, but on Kubernetes its NameNode keeps serving over TCP
        variables["eks_openwhisk_pause_grace"] = "24 hours"
        if not definition["deployment"].get(SCHEDULER, True):
            variables["eks_openwhisk_scheduler"] = True
    return {
        "reconfigure": axis is not None or scale_out,
        "properties": properties,
        "namenode_properties": {} if axis and axis.is_for_clients else properties,
        "variables": variables,
        "load": load,
        "changes_release": bool(variables) or scale_out or name == WRITE_ONLY,
        "starts_namenodes": name == TOTAL_LIMIT or scale_out,
    }


def axis_problem(definition: Definition, deployments: int, allows_scheduler: bool, overrides_limit: bool) -> str:
    """Why the deployment cannot take the values of the axis, or empty. The flags describe `eks_openwhisk_values`."""
    if (most := max(definition[DEPLOYMENTS], default=0)) > deployments:
        return (
            f"{DEPLOYMENTS} asks for {most}, expected no more than the {deployments} of the deployment: raise "
            "lambdafs_namenode_deployments and run site.yml, or remove that number"
        )
    name, values = axis_of(definition)
    if name == WRITE_ONLY and max(values) >= deployments:
        return (
            f"The axis {name} has {max(values)}, expected less than the {deployments} deployments, because one must "
            "serve reads: remove that number"
        )
    if name == TOTAL_LIMIT and (min(values) < deployments or not allows_scheduler or overrides_limit):
        return (
            f"The axis {name} starts at {min(values)}, expected at least one NameNode for each of the {deployments} "
            "deployments, and neither scheduler.enabled=false nor whisk.limits.actionsInvokesConcurrent in "
            "eks_openwhisk_values: correct the axis or those settings"
        )
    return ""
