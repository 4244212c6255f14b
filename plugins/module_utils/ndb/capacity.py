# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The capacities that a running NDB cluster has used up, or nearly."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, TypedDict

from .parameters import MIB

WARNING_PERCENT = 80
# NDB allocates several pages at once, so inserts fail before the last byte is used
_SMALLEST_ROOM = MIB


class Shortage(TypedDict):
    """A capacity that is low."""

    name: str
    is_exhausted: bool
    message: str  # the usage, its consequence, and the setting that adds capacity


def memory_shortages(memory: Mapping[int, Mapping[str, Any]]) -> list[Shortage]:
    """The shortage of the fullest data node, if it has one. `memory` is a result of `memory_by_node`."""
    sizes = {
        node_id: (node["data_memory_used_bytes"], node["data_memory_usable_bytes"])
        for node_id, node in memory.items()
        if node["data_memory_usable_bytes"]
    }
    if not sizes:
        return []
    node_id = max(sizes, key=lambda one: sizes[one][0] / sizes[one][1])
    used, usable = sizes[node_id]
    if used * 100 < usable * WARNING_PERCENT:
        return []
    is_exhausted = usable - used < _SMALLEST_ROOM
    message = (
        f"data node {node_id} uses {used // MIB} of the {usable // MIB} MiB of DataMemory that rows may fill, expected"
        f" less than {WARNING_PERCENT} %, so inserts {'fail' if is_exhausted else 'may soon fail'}: delete files, or"
        " run site.yml with a larger ndb_mgmd_data_memory or larger data nodes"
    )
    return [{"name": "DataMemory", "is_exhausted": is_exhausted, "message": message}]


def slot_shortages(nodes: Iterable[Mapping[str, Any]]) -> list[Shortage]:
    """The shortage of API slots, if there is one. `nodes` are those of the module ndb_cluster_info."""
    slots = [node["connected"] for node in nodes if node["kind"] == "api"]
    used = sum(slots)
    if not slots or used * 100 < len(slots) * WARNING_PERCENT:
        return []
    is_exhausted = used == len(slots)
    message = (
        f"{used} of {len(slots)} API slots are in use, expected less than {WARNING_PERCENT} %, so new NameNodes"
        f" {'cannot start' if is_exhausted else 'may soon fail to start'}: run site.yml with a smaller"
        " ndb_mgmd_reserved_datanodes"
    )
    return [{"name": "API slots", "is_exhausted": is_exhausted, "message": message}]
