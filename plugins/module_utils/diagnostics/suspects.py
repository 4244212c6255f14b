# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the hosts whose logs explain a failed wait for several servers.

Each function takes the wait's registered result, and returns at least one host if and only if the wait failed.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..zookeeper.plan import SERVING_STATES

_MOST = 4


def zookeeper_suspects(result: Mapping[str, Any], own: str) -> list[str]:
    """The servers that do not serve, or else the leader, or else the host that waited."""
    if "msg" not in result:
        return []
    failed = [server for server in result.get("servers", []) if server["state"] not in SERVING_STATES]
    failed.sort(key=lambda server: server["state"] != "unreachable")
    return [server["name"] for server in failed][:_MOST] or [result.get("leader") or own]


def ndb_suspects(
    result: Mapping[str, Any], nodes: Sequence[Mapping[str, Any]], awaited: Sequence[int]
) -> list[dict[str, str]]:
    """`host` and `unit` of the nodes that are down, or else of those that are starting, or else of a management server.

    Args:
        nodes: the configured nodes, as the filter _describe_nodes returns them.
        awaited: the IDs of the awaited nodes; all data nodes if empty.
    """
    if "msg" not in result:
        return []
    live = {node["id"]: node for node in result.get("nodes", [])}
    ids = awaited or [node["id"] for node in nodes if node["kind"] == "datanode"]
    known = [node for node in nodes if node["id"] in ids and node["id"] in live]
    down = [node for node in known if not live[node["id"]]["connected"]]
    starting = [node for node in known if live[node["id"]]["state"] not in ("started", "connected")]
    chosen = down or starting or [min(nodes, key=lambda node: node["kind"] != "mgmd")]
    return [{"host": node["name"], "unit": f"ndb-{node['kind']}"} for node in chosen[:_MOST]]
