# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_datanode has to do, given the inventory, the state of each host and the live cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._steps import hosts_by_step
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_state import lost_groups
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes import DATANODE, of_kind

UNIT = "ndb-datanode.service"


def _host_steps(state: Mapping[str, Any], known: Collection[int]) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    return {
        "start": not state["units"][UNIT]["settled"],
        "record": not set(known) <= set(state["data_node"]["known_ids"]),
    }


def datanode_plan(
    nodes: Sequence[Mapping[str, Any]],
    hosts: Mapping[str, Mapping[str, Any]],
    cluster: Mapping[str, Any],
    managers: Sequence[Mapping[str, Any]],
    replicas: int,
    data_dir: str,
) -> dict[str, Any]:
    """Plan the work on the hosts of a play. It fails if one of them was not inspected.

    Args:
        nodes: the data nodes according to the inventory.
        hosts: by host of the play: `state` and `unit_written`, the results of ndb_server_info and vm_files. The latter
            is None until its task has run.
        cluster: the result of ndb_cluster_info.
        managers: the result of ndb_datanode_info on each management server.
        replicas: the number of data nodes in a node group.
        data_dir: the DataDir of the data nodes.

    Returns:
        Among others `steps`, in which a step is pending if its value is true or not empty. `restart` has node IDs.
    """
    states = {name: host["state"] for name, host in hosts.items()}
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

    # A unit that this run has written is not among the restart reasons until the host is inspected again
    is_rewritten = any(host["unit_written"] and host["unit_written"]["changed"] for host in hosts.values())
    is_started = started.issuperset(names) and not cluster["outdated_ids"] and not cluster["newcomer_ids"]
    return {
        "steps": {
            **hosts_by_step({name: _host_steps(state, known) for name, state in states.items()}),
            "wait": is_rewritten or not is_started,
            "restart": [
                node_id
                for node_id, name in in_play.items()
                if states[name]["units"][UNIT]["restart_reasons"] or node_id in cluster["outdated_ids"]
            ],
            "record_on_managers": any(set(manager["known_ids"]) != set(names) for manager in managers),
        },
        "known_ids": known,
        "new_ids": new,
        "established_play_ids": [node_id for node_id in in_play if node_id not in new],
        "new_play_ids": [node_id for node_id in in_play if node_id in new],
        "deciding_hosts": [name for node_id, name in names.items() if any(node_id in group for group in unproven)],
        "lost_groups": lost,
        "lost_directories": [f"{names[node_id]}:{data_dir}/ndb_{node_id}_fs" for node_id in lost_ids],
        "all_lost": len(lost_ids) == len(names),
    }
