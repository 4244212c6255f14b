# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role zookeeper has to do, given the inventory, the state of each host and the live ensemble."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

SERVING_STATES = ("leader", "follower", "observer", "standalone")
PENDING = "__zookeeper_restart_pending"


def _is_settled(variables: Mapping[str, Any], state: Mapping[str, Any], metrics: bool) -> bool:
    """Whether the server and its exporter run with the files on disk, and this run has changed none of them."""
    if not state or not state["installed"] or not state["settled"] or state["restart_reasons"] or state["foreign_pids"]:
        return False
    if any(variables.get(name, {}).get("changed") for name in ("__zookeeper_configured", "__zookeeper_units")):
        return False
    if metrics and not state["prometheus_provider"]:
        return bool(state["exporter_settled"] and not state["exporter_restart_reasons"])
    return not state["exporter_loaded"]


def _is_established(server_id: int, state: Mapping[str, Any], live: Mapping[str, Any]) -> bool:
    """Whether the server has data, its own member list names it, and no quorum runs without it.

    Any other server is new, and starts with a member list that the role writes for it.
    """
    return (
        bool(state)
        and not state["data"]["blank"]
        and server_id in state["configuration"]["member_ids"]
        and (not live["quorum"] or server_id in live["member_ids"])
    )


def _initial_members(
    server: Mapping[str, Any], servers: Sequence[Mapping[str, Any]], live: Mapping[str, Any]
) -> list[str]:
    """The member list of a new server: the live members and itself, or the whole inventory if there is no quorum."""
    if not live["quorum"]:
        return [one["line"] for one in servers]
    others = [line for line in live["members"] if not line.startswith(f"server.{server['id']}=")]
    return sorted([*others, server["line"]])


def zookeeper_plan(
    servers: Sequence[Mapping[str, Any]],
    hosts: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    live: Mapping[str, Any],
    metrics: bool,
) -> dict[str, Any]:
    """The plan for the hosts of a play.

    It has only `steady` until the ensemble was queried, and `pending` only after each host has recorded whether it
    needs a restart.
    """
    if "member_ids" not in live:
        return {"steady": False}
    variables = {host: hostvars[host] for host in hosts}
    states = {host: variables[host].get("_zookeeper_server", {}) for host in hosts}
    member_ids = list(live["member_ids"])
    in_play = [server for server in servers if server["name"] in hosts]
    member_hosts = [server["name"] for server in live["servers"] if server["id"] in member_ids]
    # Members whose host was replaced by one with another address, which the other members do not know yet
    moved = [
        server["line"]
        for server in in_play
        if server["id"] in member_ids and server["name"] not in member_hosts and server["line"] not in live["members"]
    ]
    # By the fact from before any server was started: `established` changes as soon as a quorum forms
    new = [host for host in hosts if states[host] and not variables[host].get("__zookeeper_is_established")]
    plan: dict[str, Any] = {
        "steady": bool(live.get("met"))
        and not moved
        and member_ids == [server["id"] for server in servers]
        and all(_is_settled(variables[host], states[host], metrics) for host in hosts),
        "established": [one["name"] for one in in_play if _is_established(one["id"], states[one["name"]], live)],
        "serving": [server["name"] for server in live["servers"] if server["state"] in SERVING_STATES],
        "member_hosts": member_hosts,
        "moved": moved,
        "joined": [server for server in servers if server["name"] in hosts or server["id"] in member_ids],
        "initial_members": {server["name"]: _initial_members(server, servers, live) for server in in_play},
        "mixed_data": len({states[host]["data"]["blank"] for host in new}) > 1,
    }
    if all(PENDING in variables[host] for host in hosts):
        plan["pending"] = [host for host in hosts if variables[host][PENDING]]
    return plan
