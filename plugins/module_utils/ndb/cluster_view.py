# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An NDB cluster as its management servers see it, and waiting until it meets a condition."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..common.polling import poll_problems
from .management import (
    Address,
    Management,
    ManagementError,
    Node,
    PackedConfiguration,
    View,
    as_result,
    best,
    has_old_endpoints,
    look_at_all,
    needs_restart,
)

CONDITIONS = ("answering", "started", "stopped", "connected")
_INTERVAL = 1.0


@dataclass(frozen=True)
class Cluster:
    """The combined view of the management servers. The nodes come from the one connected to most of them."""

    views: tuple[View, ...] = field(default_factory=tuple)

    @property
    def view(self) -> View | None:
        """The authoritative view; None if no management server responds."""
        return best(self.views)

    @property
    def nodes(self) -> tuple[Node, ...]:
        """All nodes of the configuration, by id."""
        return self.view.nodes if self.view else ()

    def data_node_ids(self) -> list[int]:
        """Ids of the data nodes of the configuration."""
        return [node.id for node in self.nodes if node.kind == "datanode"]


def query_cluster(addresses: Sequence[Address], timeout: float) -> Cluster:
    """Query all management servers; `timeout` is in seconds, for each response."""
    return Cluster(tuple(look_at_all(addresses, timeout)))


def node_groups(nodes: Sequence[Node]) -> dict[str, list[int]]:
    """IDs of the connected data nodes by node group; those without one are under the key `none`."""
    groups: dict[str, list[int]] = {}
    for node in nodes:
        if node.kind == "datanode" and node.connected:
            groups.setdefault("none" if node.node_group is None else str(node.node_group), []).append(node.id)
    return groups


def unmet_conditions(cluster: Cluster, condition: str, node_ids: Collection[int]) -> list[str]:
    """One message for each reason why the condition is not met; empty if it is met.

    Args:
        cluster: the responses of the management servers.
        condition: `answering` (a management server responds), `started` (each data node is started), `stopped` (no node
            is connected), `connected` (each node is connected).
        node_ids: the nodes that the condition applies to; all data nodes if empty.
    """
    if not cluster.view:
        details = "; ".join(f"{view.address}: {view.detail}" for view in cluster.views)
        return [f"no management server responds ({details}), expected at least one"]
    by_id = {node.id: node for node in cluster.nodes}
    found: list[str] = []
    for node_id in sorted(node_ids or cluster.data_node_ids()) if condition != "answering" else []:
        node = by_id.get(node_id)
        if node is None:
            found.append(f"node {node_id} is not in the running configuration, expected it to be configured")
        elif condition == "started" and not node.started:
            phase = f" in phase {node.start_phase}" if node.state == "starting" else ""
            found.append(f"data node {node_id} is {node.state}{phase}, expected started")
        elif condition == "stopped" and node.connected:
            found.append(f"node {node_id} is {node.state}, expected disconnected")
        elif condition == "connected" and not node.connected:
            found.append(f"node {node_id} is {node.state}, expected connected")
    return found


def wait_for(
    ask: Callable[[], Cluster], condition: str, node_ids: Collection[int], timeout: float
) -> tuple[Cluster, list[str]]:
    """Poll until `condition` is met; return the last response and its problems. A timeout of 0 queries once."""
    return poll_problems(ask, lambda found: unmet_conditions(found, condition, node_ids), timeout, _INTERVAL)


@dataclass(frozen=True)
class Configurations:
    """The running configurations of the management server and of each started data node.

    `generations` maps node IDs to generations. `outdated` lists the nodes that need a restart to apply the management
    server's configuration. `newcomers` lists the data nodes that start without a node group. `stranded` lists the
    outdated nodes that a rolling restart cannot update, because they would not connect to a restarted peer.
    """

    generations: Mapping[int, int] = field(default_factory=dict)
    outdated: Sequence[int] = ()
    newcomers: Sequence[int] = ()
    stranded: Sequence[int] = ()


def query_configurations(view: View, timeout: float) -> Configurations:
    """Query the running configurations. A node that stops in the meantime is skipped."""
    running: dict[int, PackedConfiguration] = {}
    with Management(view.address, timeout) as server:
        current = server.configuration()
        for node in view.nodes:
            if node.started:
                try:
                    running[node.id] = server.configuration(node.id)
                except ManagementError:
                    continue
    return Configurations(
        {node_id: configuration.generation for node_id, configuration in running.items()},
        [node_id for node_id, configuration in running.items() if needs_restart(configuration, current)],
        current.newcomers,
        [node_id for node_id, configuration in running.items() if has_old_endpoints(configuration, current)],
    )


def as_summary(cluster: Cluster, configurations: Configurations) -> dict[str, Any]:
    """What a module returns.

    Args:
        cluster: the responses of the management servers.
        configurations: the running configurations, if they were requested.
    """
    generations = configurations.generations
    return {
        "nodes": [{**as_result(node), "config_generation": generations.get(node.id)} for node in cluster.nodes],
        "node_groups": node_groups(cluster.nodes),
        "managers": [
            {
                "host": view.address.host,
                "port": view.address.port,
                "answers": view.answers,
                "detail": view.detail,
                "id": view.node_id,
                "config_generation": view.generation,
            }
            for view in cluster.views
        ],
        "config_generation": cluster.view.generation if cluster.view else None,
        "outdated_ids": list(configurations.outdated),
        "stranded_ids": list(configurations.stranded),
        "newcomer_ids": list(configurations.newcomers),
        "live_ids": [node.id for node in cluster.nodes if node.kind == "datanode" and node.connected],
    }
