# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides whether the data fits a configuration, and whether a configuration fits an instance type."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import config_file
from .config_file import ConfiguredNode
from .memory_report import DataMemory
from .nodes import DATANODE
from .parameters import (
    MIB,
    InvalidParameter,
    data_node_parameters,
    earlier_fixed_memory,
    fixed_memory,
    free_memory,
    number_of,
    size_text,
    written,
)

_DEFAULTS = {"DataMemory": 98 * MIB, "MinFreePct": 5}
# The share of DataMemory that must stay free for new rows, in addition to MinFreePct, which NDB keeps for restarts
_WRITABLE_PERCENT = 5


def numbers_of(configuration: Mapping[int, ConfiguredNode]) -> dict[str, int]:
    """The numeric parameters of the data nodes; empty if there are none."""
    for node in config_file.of(configuration, DATANODE):
        found = {written(name): number_of(value) for name, value in node.values.items()}
        found["MinFreePct"] = found.get("minfreepct")
        return {**_DEFAULTS, **{name: number for name, number in found.items() if number is not None}}
    return {}


def usage_problems(numbers: Mapping[str, int], memory: Mapping[int, DataMemory]) -> list[str]:
    """Why these parameters leave too little DataMemory. A node may keep or raise what it has, however full it is."""
    wanted = numbers["DataMemory"]
    reserve = min(numbers["MinFreePct"] + _WRITABLE_PERCENT, 99)
    shrinking = [(one.used, node_id) for node_id, one in memory.items() if wanted // MIB < one.total // MIB]
    used, node_id = max(shrinking, default=(0, 0))
    needed = -(-used * 100 // (100 - reserve) // MIB)
    if wanted >= needed * MIB:
        return []
    return [
        f"DataMemory would be {size_text(wanted)} and data node {node_id} uses {-(-used // MIB)} MiB, expected at "
        f"least {needed}M, which leaves {reserve} % free: raise ndb_mgmd_data_memory, or, if that is not set, the "
        "memory that it is computed from (ndb_mgmd_datanode_memory_mb, or else the instance type)"
    ]


def inherited_parameters(
    given: Mapping[str, Any], vm: tuple[int, int, int], running: Mapping[str, int]
) -> tuple[dict[str, str], int, list[str]] | None:
    """The parameters, bytes and warnings of a cluster that keeps the memory which release 0.3.0 or earlier gave it.

    None for any other cluster, and once the VM or a setting asks for a different amount.
    """
    try:
        parameters, _needed = data_node_parameters(given, *vm, estimate=earlier_fixed_memory)
    except InvalidParameter:
        return None
    wanted = {name: number for name, value in parameters.items() if (number := number_of(value)) is not None}
    if not vm[0] or wanted["DataMemory"] != running.get("DataMemory") or fixed_memory(wanted) > fixed_memory(running):
        return None
    needed, free = fixed_memory(wanted) + wanted["DataMemory"], free_memory(vm[0])
    warning = (
        f"data nodes keep DataMemory={parameters['DataMemory']} and need about {needed // MIB} MiB, expected at most "
        f"the {free // MIB} MiB available on their VMs: lower ndb_mgmd_data_memory, or use a larger instance type"
    )
    return parameters, needed, [warning] if needed > free else []


def size_advice(given: Mapping[str, Any], memory_mb: int) -> str:
    """How to size data nodes for a host with this much memory."""
    explicit = "lower ndb_mgmd_data_memory and " if given.get("DataMemory") else ""
    return f"{explicit}set ndb_mgmd_datanode_memory_mb to {memory_mb} or less"


def host_memory_problems(values: Mapping[str, Any], needed: int, before: Mapping[str, int]) -> list[str]:
    """Why data nodes cannot start on hosts that are smaller than they are sized for. One with data may keep its size.

    Args:
        values: the options of _ndb_config.
        needed: bytes of a data node with the desired parameters.
        before: the numeric parameters of the existing cluster; empty before a first start.
    """
    grows = not before or needed > fixed_memory(before) + before["DataMemory"]
    with_data = [host for host, disk in values.get("data_node_disks", {}).items() if disk["has_data"]]
    small = {
        host: int(memory_mb)
        for host, memory_mb in values.get("data_node_memory", {}).items()
        if (grows or host not in with_data)
        and int(memory_mb) < values["memory_mb"]
        and needed > free_memory(int(memory_mb))
    }
    if not small:
        return []
    found = ", ".join(f"{host} has {memory_mb} MiB" for host, memory_mb in small.items())
    return [
        f"{found} of memory, expected room for the {needed // MIB} MiB of a data node that is sized for "
        f"{values['memory_mb']} MiB: {size_advice(values['parameters'], min(small.values()))}, or use a larger host"
    ]


def usable_mib(nominal_mib: int) -> int:
    """A low estimate of the memory that Linux reports on an instance type with this much."""
    return nominal_mib * 15 // 16


def type_problems(numbers: Mapping[str, int], nominal_mib: int) -> list[str]:
    """Why a data node with these parameters cannot start on an instance type with this much memory."""
    usable = usable_mib(nominal_mib)
    needed = fixed_memory(numbers) + numbers["DataMemory"] if numbers else 0
    if needed <= free_memory(usable):
        return []
    return [
        f"a data node is configured for {needed // MIB} MiB, expected at most the {free_memory(usable) // MIB} MiB "
        f"available on the new instance type of {nominal_mib} MiB: set lambdafs_ndb_datanode_instance_type to a larger "
        f"type, or first apply ndb_mgmd_datanode_memory_mb={usable} to the running cluster without changing the type"
    ]


def stopped_resize_problems(saved: str, nominal_mib: int) -> list[str]:
    """Return the `type_problems` of stopped data nodes, whose parameters are in the saved copy of config.ini."""
    if not saved:
        return [
            "lambdafs_state_dir has no ndb_config.ini, expected it to show how much memory the stopped data nodes "
            "need: start them without confirm_resize first"
        ]
    return type_problems(numbers_of(config_file.parse(saved)), nominal_mib)
