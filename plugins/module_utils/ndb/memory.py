# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the data memory usage and uptime of data nodes from ndbinfo."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Protocol

# ndbinfo.memoryusage gives bytes; numbers may come as Decimal. NDB keeps the share MinFreePct free for restarts
STATEMENT = """
SELECT nodes.node_id, nodes.uptime, memory.used, memory.total, memory.total * (100 - reserve.percent) DIV 100
FROM ndbinfo.nodes nodes
LEFT JOIN ndbinfo.memoryusage memory ON memory.node_id = nodes.node_id AND memory.memory_type = 'Data memory'
LEFT JOIN (
  SELECT v.node_id, MAX(CAST(v.config_value AS UNSIGNED)) AS percent
  FROM ndbinfo.config_values AS v JOIN ndbinfo.config_params AS p ON p.param_number = v.config_param
  WHERE p.param_name = 'MinFreePct' GROUP BY 1
) reserve ON reserve.node_id = nodes.node_id
"""
KEYS = ("uptime_s", "data_memory_used_bytes", "data_memory_bytes", "data_memory_usable_bytes")


class Server(Protocol):
    """What is needed of a connection to an SQL node."""

    def query(self, sql: str, values: Sequence[Any] | None = None) -> Sequence[Sequence[Any]]:
        """The rows that a statement returns."""


def memory_by_node(server: Server) -> dict[int, dict[str, int]]:
    """Uptime in seconds, and used, total and usable `DataMemory` in bytes, by data node ID; 0 if not reported.

    Raises:
        SqlError: the SQL node does not answer.
    """
    return {
        int(row[0]): {key: int(row[place] or 0) for place, key in enumerate(KEYS, 1)} for row in server.query(STATEMENT)
    }


def with_memory(nodes: Iterable[Mapping[str, Any]], memory: Mapping[int, Mapping[str, int]]) -> list[dict[str, Any]]:
    """The nodes with the keys of `memory_by_node` added, which are null for nodes that it does not list."""
    return [{**node, **dict.fromkeys(KEYS), **memory.get(node["id"], {})} for node in nodes]
