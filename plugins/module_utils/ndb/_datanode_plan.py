# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_datanode has to do, given the inventory, the state of each host and the live cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_state import lost_groups, restart_rounds
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes import DATANODE, of_kind

UNIT = "ndb-datanode.service"
PENDING = "__ndb_datanode_restart_pending"


def _is_settled(variables: Mapping[str, Any], state: Mapping[str, Any], known: Collection[int]) -> bool:
    """Whether the node runs with the unit on disk, and its host has recorded every node that was ever started."""
    unit = state["units"][UNIT]
    return bool(
        unit["settled"]
        and not unit["restart_reasons"]
        and not variables.get("__ndb_datanode_unit_written", {}).get("changed")
        and set(known) <= set(state["data_node"]["known_ids"])
    )


def datanode_plan(
    nodes: Sequence[Mapping[str, Any]],
    hosts: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    cluster: Mapping[str, Any],
    managers: Sequence[Mapping[str, Any]],
    replicas: int,
    data_dir: str,
) -> dict[str, Any]:
    """The plan for the hosts of a play. It fails if one of them was not inspected."""
    variables = {host: hostvars[host] for host in hosts}
    states = {host: variables[host]["_ndb_common_server"] for host in hosts}
    names = {node["id"]: node["name"] for node in nodes}
    in_play = {node_id: name for node_id, name in names.items() if name in hosts}

    started = {node["id"] for node in of_kind(cluster["nodes"], DATANODE) if node["state"] == "started"}
    records = [*(state["data_node"] for state in states.values()), *managers]
    known = sorted(started.union(*(record["known_ids"] for record in records)))
    # An existing cluster starts its new nodes only after the SQL nodes have learned of them
    new = [node_id for node_id in names if known and node_id not in known]

    has_data = {node_id: bool(states[name]["data_node"]["has_data"]) for node_id, name in in_play.items()}
    lost = lost_groups(known, int(replicas), has_data, started)
    lost_ids = [node_id for group in lost for node_id in group]
    # Node groups in which no node has shown data: a host outside the play may hold the only copy
    unproven = lost_groups(known or list(names), int(replicas), {**dict.fromkeys(names, False), **has_data}, started)

    plan: dict[str, Any] = {
        "steady": started.issuperset(names)
        and not cluster["outdated_ids"]
        and not cluster["newcomer_ids"]
        and all(set(manager["known_ids"]) == set(names) for manager in managers)
        and all(_is_settled(variables[host], states[host], known) for host in hosts),
        "known_ids": known,
        "new_ids": new,
        "established_play_ids": [node_id for node_id in in_play if node_id not in new],
        "new_play_ids": [node_id for node_id in in_play if node_id in new],
        "deciding_hosts": [name for node_id, name in names.items() if any(node_id in group for group in unproven)],
        "lost_groups": lost,
        "lost_directories": [f"{names[node_id]}:{data_dir}/ndb_{node_id}_fs" for node_id in lost_ids],
        "all_lost": len(lost_ids) == len(names),
    }
    if all(PENDING in variables[name] for name in in_play.values()):
        pending = [one for one, name in in_play.items() if variables[name][PENDING] or one in cluster["outdated_ids"]]
        plan["rounds"] = restart_rounds(pending, cluster["node_groups"])
    return plan
