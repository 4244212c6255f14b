# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which changes to NDB's configuration are allowed and reported, and which data nodes are new."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from .config_file import Change, ConfiguredNode, of
from .nodes import DATANODE, MGMD, TITLES, of_kind
from .parameters import INITIAL, MIB, NODE, NONE, RESTARTS, SYSTEM, number_of, size_text

Configuration = Mapping[int, ConfiguredNode]

_WARNINGS = {
    SYSTEM: "a restart of the whole cluster",
    INITIAL: "an initial restart, which erases each data node's files in turn",
}


def new_node_ids(nodes: Sequence[Mapping[str, Any]], before: Configuration, grouped: Collection[int]) -> set[int]:
    """IDs of the data nodes that start without a node group because they are added to an existing cluster.

    Args:
        nodes: the nodes as they should be.
        before: the configuration of the existing cluster; empty before a first start.
        grouped: ids of data nodes that are known to have a node group.
    """
    if not of(before, DATANODE):
        return set()
    ids = {int(node["id"]) for node in of_kind(nodes, DATANODE)}
    return {node_id for node_id in ids - set(grouped) if node_id not in before or before[node_id].is_newcomer}


def replica_problems(before: Configuration, replicas: int) -> list[str]:
    """Return a message if the number of replicas differs from that of the first start."""
    previous = {number_of(node.values.get("noofreplicas", "2")) for node in of(before, DATANODE)}
    return [
        f"{replicas} replicas requested but the cluster was created with {count}, expected {count}: the number cannot "
        "change after the first start, so revert ndb_common_replicas"
        for count in previous
        if count != replicas
    ]


def move_problems(before: Configuration, after: Configuration) -> list[str]:
    """Return a message for each address whose node ID would change."""
    found: list[str] = []
    for kind in (MGMD, DATANODE):
        ids = {node.host: node.id for node in of(before, kind) if node.host}
        found += [
            f"{TITLES[kind]} {ids[node.host]} at {node.host} would get ID {node.id}, expected the same ID: restore "
            "the VM's Index tag"
            for node in of(after, kind)
            if ids.get(node.host, node.id) != node.id and ids[node.host] not in _at(after, kind, node.host)
        ]
    return found


def _moved(before: Configuration, after: Configuration, kind: str) -> list[ConfiguredNode]:
    """The nodes of one kind that get another address, as they were before."""
    hosts = {node.id: node.host for node in of(after, kind)}
    return [node for node in of(before, kind) if hosts.get(node.id, node.host) != node.host]


def _replacement_problems(before: Configuration, after: Configuration, in_contact: Collection[int]) -> list[str]:
    """Return a message for each node that cannot get another address, even with a system restart."""
    # A data node that still runs must not move, because it may have the only current copy of its rows
    found = [
        f"data node {node.id} would move to {after[node.id].host} but still runs at {node.host}, expected it to be "
        f"down: revert the change, or first run 'systemctl disable --now ndb-datanode' at {node.host} while the other "
        "nodes of its node group are started"
        for node in _moved(before, after, DATANODE)
        if node.id in in_contact
    ]
    # A management server accepts a new configuration only together with its peer at the old address
    if any(node.id in after and after[node.id].host == node.host for node in of(before, MGMD)):
        found += [
            f"management server {node.id} would move to {after[node.id].host}, expected one of two management servers "
            f"to keep its address: give the new host the address {node.host}{_on_aws(MGMD)}"
            for node in _moved(before, after, MGMD)
        ]
    return found


def _on_aws(kind: str) -> str:
    return f" (on AWS, list it in lambdafs_ndb_{kind}_private_ips and terminate the new VM)"


def _at(configuration: Configuration, kind: str, host: str) -> set[int]:
    return {node.id for node in of(configuration, kind) if node.host == host}


def removal_problems(before: Configuration, after: Configuration, in_contact: Collection[int]) -> list[str]:
    """Reject the removal of a data node, unless it has never started."""
    gone = [
        node.id
        for node in of(before, DATANODE)
        if (node.id not in after or after[node.id].kind != DATANODE) and (not node.is_newcomer or node.id in in_contact)
    ]
    if not gone:
        return []
    ids = ", ".join(str(node_id) for node_id in gone)
    return [
        f"{len(of(after, DATANODE))} data nodes requested but the cluster has {len(of(before, DATANODE))}, expected "
        f"data node {ids} as well: data nodes cannot be removed from a running cluster"
    ]


def restart_problems(changes: Sequence[Change], allowed: str) -> list[str]:
    """Changes that need a stronger restart than is allowed.

    Args:
        changes: how the configuration differs.
        allowed: node, system or initial.
    """
    return [
        f"{change.text} needs {_WARNINGS[change.restart]}, expected a change that a rolling restart can apply: "
        f"{_remedy(change)}"
        for change in changes
        if RESTARTS.index(change.restart) > RESTARTS.index(allowed or NODE)
    ]


def _remedy(change: Change) -> str:
    confirmation = f"-e ndb_mgmd_confirm_restart={change.restart}"
    if change.name.lower() != "hostname":
        return f"revert it, or confirm it with {confirmation}"
    return (
        f"give the new host the address {change.before}{_on_aws(change.kind)}, or confirm the downtime with "
        f"{confirmation}"
    )


def restart_report(changes: Sequence[Change]) -> list[str]:
    """A line for each change that restarts the data nodes, and one that announces the restart."""
    causes = [change for change in changes if change.restart != NONE]
    if not causes:
        return []
    is_downtime = any(change.restart == SYSTEM for change in causes)
    restart = "which can mean downtime" if is_downtime else "one per node group at a time"
    return [*dict.fromkeys(map(_cause, causes)), f"The data nodes will restart, {restart}"]


def _cause(change: Change) -> str:
    if change.name == "node":
        return "The list of nodes changes"
    node = f" of {TITLES[change.kind]} {change.node_ids[0]}" if len(change.node_ids) == 1 else ""
    return f"{change.name}{node} changes from {_as_set(change.before)} to {_as_set(change.after)}"


def _as_set(value: str) -> str:
    """A value as a user sets it. NDB reports sizes in bytes."""
    return size_text(int(value)) if value.isdecimal() and int(value) % MIB == 0 else value or "unset"


def shape_problems(
    before: Configuration, after: Configuration, replicas: int, in_contact: Collection[int]
) -> list[str]:
    """Why this topology is not allowed, regardless of confirmation; empty if it is allowed.

    Args:
        before: the configuration of the existing cluster; empty before the first start, when anything is allowed.
        after: the desired configuration.
        replicas: the desired number of replicas.
        in_contact: IDs of the data nodes that are connected to the management server.
    """
    return [
        *replica_problems(before, replicas),
        *(move_problems(before, after) or _replacement_problems(before, after, in_contact)),
        *removal_problems(before, after, in_contact),
    ]
