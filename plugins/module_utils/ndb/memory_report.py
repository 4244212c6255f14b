# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the data memory of the data nodes through a management server, so that no SQL node is needed."""

from __future__ import annotations

from collections.abc import Collection
from time import monotonic
from typing import NamedTuple

from .management import Address, Management

# What ndb_mgm's REPORT MEMORYUSAGE does: DUMP 1000 makes a node log one event for its rows and one for its hash indexes
_DUMP_CODE, _MEMORY_EVENT, _EVENTS_PER_NODE = 1000, 50, 2
_STATISTICS = "252=15"


class DataMemory(NamedTuple):
    """The bytes that a data node uses, and those that it was started with."""

    used: int
    total: int


class _Listener(Management):
    def next_event(self, deadline: float) -> dict[str, str]:
        """The fields of the next event. The server's keepalive lines would defeat the socket's timeout."""
        fields: dict[str, str] = {}
        while monotonic() < deadline:
            line = self._line("listen event")
            name, equals, value = line.partition("=")
            if equals:
                fields[name] = value
            elif fields and not line:
                return fields
        raise TimeoutError("not every data node has reported")


def read_data_memory(address: Address, node_ids: Collection[int], timeout: float) -> dict[int, DataMemory]:
    """The data memory of these started data nodes.

    Raises:
        OSError: the server is unreachable, or a node does not report within `timeout` seconds.
        ManagementError: the server rejects a command.
    """
    blocks: dict[int, dict[str, DataMemory]] = {node_id: {} for node_id in node_ids}
    listener = _Listener(address, timeout)
    with listener, Management(address, timeout) as server:
        listener.ask("listen event", {"parsable": 1, "filter": _STATISTICS})
        for node_id in node_ids:
            server.do("dump state", {"node": node_id, "args": _DUMP_CODE})
        deadline = monotonic() + timeout
        while any(len(found) < _EVENTS_PER_NODE for found in blocks.values()):
            event = listener.next_event(deadline)
            if int(event["type"]) == _MEMORY_EVENT and (node_id := int(event["source_nodeid"])) in blocks:
                page = int(event["page_size_bytes"])
                sizes = DataMemory(page * int(event["pages_used"]), page * int(event["pages_total"]))
                blocks[node_id][event["block"]] = sizes
    return {node_id: _combined(*found.values()) for node_id, found in blocks.items()}


def _combined(one: DataMemory, other: DataMemory) -> DataMemory:
    """Combine a node's reports for rows and for indexes. Each report's total excludes what the other one uses."""
    return DataMemory(one.used + other.used, one.total + other.used)
