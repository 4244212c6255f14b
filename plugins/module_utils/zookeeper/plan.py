# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role zookeeper has to do, given the inventory, the plan of each host and the live ensemble."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..common.steps import hosts_by_step, is_forced
from .host_plan import ServerPlan

SERVING_STATES = ("leader", "follower", "observer", "standalone")


def _is_established(server_id: int, state: Mapping[str, Any], live: Mapping[str, Any]) -> bool:
    """Whether the server has data, its own member list names it, and no quorum runs without it.

    Any other server is new, and starts with a member list that the role writes for it.
    """
    return (
        not state["data"]["blank"]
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


def _needs_files(plan: ServerPlan) -> bool:
    return bool(plan["files"]) or not (plan["complete"] and plan["has_settings"])


def _has_lost_data(plan: ServerPlan) -> bool:
    """Whether the server has a unit and a member list, but no data."""
    state = plan["server"]
    return bool(state["data"]["blank"] and state["configuration"]["member_ids"] and state["unit_loaded"])


def _host_steps(plan: ServerPlan, is_established: bool, serves: bool, metrics: bool) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    state = plan["server"]
    needs_exporter = metrics and not state["prometheus_provider"]
    return {
        "configure": _needs_files(plan),
        "stop_lost": _has_lost_data(plan),
        "stop_foreign": state["foreign_pids"],
        "start": not state["installed"]
        or not state["settled"]
        or (state["restart_reasons"] and not serves)
        or is_forced(),
        "start_new": not is_established and not serves,
        "start_exporter": needs_exporter
        and (not state["exporter_settled"] or state["exporter_restart_reasons"] or is_forced()),
        "stop_exporter": not needs_exporter and state["exporter_loaded"],
        "restart": state["restart_reasons"],
    }


def zookeeper_tier_plan(
    servers: Sequence[Mapping[str, Any]],
    hosts: Mapping[str, Mapping[str, Any]],
    live: Mapping[str, Any],
    metrics: bool,
) -> dict[str, Any]:
    """Plan the work on the hosts of a play.

    Args:
        servers: the ensemble according to the inventory.
        hosts: by host of the play: its `plan`, and `was_established` and `needs_restart`, which the role records before
            it starts a server. A value is None until its task has run.
        live: the result of zookeeper_info; empty before the first query.
        metrics: whether the servers export Prometheus metrics.

    Returns:
        `steps`, in which a step is pending if its value is true or not empty. Until the ensemble and every host were
        inspected, the plan has nothing else. It has `pending` only after each host has recorded `needs_restart`.
    """
    plans = {name: host["plan"] for name, host in hosts.items() if host["plan"]}
    if "member_ids" not in live or len(plans) < len(hosts):
        foreign = [name for name, one in plans.items() if one["server"]["foreign_pids"]]
        configure = [name for name, one in plans.items() if _needs_files(one)]
        lost = [name for name, one in plans.items() if _has_lost_data(one)]
        return {"steps": {"configure": configure, "stop_lost": lost, "stop_foreign": foreign, "wait": True}}
    member_ids = list(live["member_ids"])
    in_play = [server for server in servers if server["name"] in hosts]
    member_hosts = [server["name"] for server in live["servers"] if server["id"] in member_ids]
    serving = [server["name"] for server in live["servers"] if server["state"] in SERVING_STATES]
    # Members whose host was replaced by one with another address, which the other members do not know yet
    moved = [
        server["line"]
        for server in in_play
        if server["id"] in member_ids and server["name"] not in member_hosts and server["line"] not in live["members"]
    ]
    # Uses the fact from before any server was started, because `established` changes as soon as a quorum forms
    new = [name for name, host in hosts.items() if not host["was_established"]]
    by_host = {name: _host_steps(one, name not in new, name in serving, metrics) for name, one in plans.items()}
    plan: dict[str, Any] = {
        "steps": {
            **hosts_by_step(by_host),
            "form_quorum": not live["quorum"] and len(new) < len(hosts),
            "update_addresses": moved,
            "wait": not live.get("met"),
            "join": member_ids != [server["id"] for server in servers],
        },
        "established": [
            one["name"] for one in in_play if _is_established(one["id"], plans[one["name"]]["server"], live)
        ],
        "serving": serving,
        "member_hosts": member_hosts,
        "joined": [server for server in servers if server["name"] in hosts or server["id"] in member_ids],
        "initial_members": {server["name"]: _initial_members(server, servers, live) for server in in_play},
        "mixed_data": len({plans[name]["server"]["data"]["blank"] for name in new}) > 1,
    }
    if all(host["needs_restart"] is not None for host in hosts.values()):
        plan["pending"] = [name for name, host in hosts.items() if host["needs_restart"]]
    return plan
