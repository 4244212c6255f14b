# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stops this VM's data node through the management server; the unit's ExecStop.

Data nodes that a signal terminates at the same time lose their last commits. So the management server is asked to
stop this node; if its node group has no other node, it stops all data nodes together, after a checkpoint.

Without a management server, this disconnects the node's clients, and waits until their commits are durable. Then, or
at once if the node does not take part in the cluster, systemd sends SIGTERM. If the other nodes cannot go on without
an arbitrator, they must disconnect their clients first: that is the job of `--watch`, which runs beside each node.

Needs Python 3.9 and its standard library; ndb_connections.py and ndb_management.py are in the same directory.
"""

from __future__ import annotations

import argparse
import os
import signal
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from time import monotonic, sleep, time

from ndb_connections import LEAVING_SECONDS, Connections
from ndb_management import Address, Management, ManagementError, Node, best, look_at_all, parse_connectstring

_ANSWER_SECONDS = 5.0
_RETRY_SECONDS = 1.0
_BETWEEN_LOOKS = 0.1
# The second global checkpoint after a commit contains it. Each one writes the system file, and so does the start of a
# local checkpoint, at most once in between. The fifth write shows that all nodes have completed the fourth
_DURABLE_AFTER_WRITES = 5
# TimeBetweenGlobalCheckpoints is at most 32 s
_IDLE_SECONDS = 40.0
_WATCH_SECONDS = 2.0
_PEERS_SECONDS = 30.0


class Process:
    """A process, and waiting for its end."""

    def __init__(self, pid: int) -> None:
        self._directory = Path("/proc", str(pid))

    def ends_within(self, seconds: float) -> bool:
        """Wait until the process ends; returns whether it did."""
        begin = monotonic()
        while self._directory.exists():
            if monotonic() - begin >= seconds:
                return False
            sleep(_BETWEEN_LOOKS)
        return True

    def terminate(self) -> None:
        """Send SIGTERM, unless the process has ended."""
        with suppress(ProcessLookupError):
            os.kill(int(self._directory.name), signal.SIGTERM)

    def checkpoint_time(self, node_id: int) -> float:
        """When the node last wrote its system file, which is below its working directory; 0 if there is none."""
        try:
            return (self._directory / f"cwd/ndb_{node_id}_fs/D2/DBDIH/P0.sysfile").stat().st_mtime
        except OSError:
            return 0


def await_durability(process: Process, node_id: int, seconds: float) -> str:
    """Wait until all that was committed before now is on disk; returns what happened."""
    begin, written, writes = monotonic(), process.checkpoint_time(node_id), 0
    while writes < _DURABLE_AFTER_WRITES:
        if process.ends_within(_BETWEEN_LOOKS) or time() - written > _IDLE_SECONDS:
            return "the node writes no checkpoints"
        if monotonic() - begin >= seconds:
            return f"its checkpoints have not completed within {seconds:.0f} s"
        before, written = written, process.checkpoint_time(node_id)
        writes += written != before
    return "the earlier commits are durable"


def leave(process: Process, connections: Connections, node_id: int, seconds: float) -> str:
    """Prepare the node's end without a management server; returns what happened."""
    end = monotonic() + seconds
    try:
        # Of two nodes that leave at the same time, at least one sees the other's closed port
        connections.close_port()
        connections.probe_peers()
        if connections.cluster_survives(is_leaving=True):
            # Gives the peers time to handle the failure of a node that has just left
            await_durability(process, node_id, min(seconds, LEAVING_SECONDS / 2))
            return "the other data nodes go on"
        outcome = end_all_writes(process, connections, min(seconds / 2, _PEERS_SECONDS))
    except OSError as error:
        outcome = f"clients may still write ({error})"
    return f"{outcome}; {await_durability(process, node_id, end - monotonic())}"


def end_all_writes(process: Process, connections: Connections, seconds: float) -> str:
    """Wait until the peers have closed their ports too; returns what happened."""
    begin = monotonic()
    while True:
        is_done = not connections.open_peers
        connections.disconnect_local_clients()
        if process.ends_within(_RETRY_SECONDS) or is_done:
            return "the clients are disconnected"
        if monotonic() - begin >= seconds:
            return f"clients may still write through {', '.join(connections.open_peers)}"
        connections.probe_peers()


def watch(
    process: Process, connections: Connections, addresses: Sequence[Address], node_id: int, seconds: float
) -> str:
    """End the node without a loss when peers leave that it cannot outlive. systemd then starts it again."""
    while not process.ends_within(_WATCH_SECONDS):
        if connections.has_manager(addresses):
            connections.forget_peers()
            continue
        connections.probe_peers()
        if not connections.cluster_survives(is_leaving=False):
            outcome = leave(process, connections, node_id, seconds)
            process.terminate()
            return f"node {node_id} stops with its peers, because there is no arbitrator; {outcome}"
    return f"node {node_id} has stopped"


def own_node(addresses: Sequence[Address], node_id: int) -> tuple[Address, Node] | None:
    """The best management server and its status of the node; None if none responds."""
    view = best(look_at_all(addresses, _ANSWER_SECONDS))
    if view is None:
        return None
    found = [node for node in view.nodes if node.id == node_id]
    return (view.address, found[0]) if found else None


def stop(
    process: Process,
    connections: Connections,
    addresses: Sequence[Address],
    node_id: int,
    manager_seconds: float,
    seconds: float,
) -> str:
    """Stop the node and wait for the end of its process.

    Args:
        process: the node's process.
        connections: the node's connections.
        addresses: the management servers.
        node_id: the node's id.
        manager_seconds: how long to look for a management server that has contact with the node.
        seconds: the total timeout.

    Returns:
        What happened, in one sentence.
    """
    begin = monotonic()
    last = begin
    while monotonic() - begin < seconds:
        seen = own_node(addresses, node_id)
        # A management server that has just started has no contact yet with a node that is in the cluster
        if seen is None or not seen[1].connected:
            connections.probe_peers()
            if monotonic() - last > manager_seconds:
                lack = "answers" if seen is None else f"has contact with node {node_id}"
                outcome = leave(process, connections, node_id, seconds - (monotonic() - begin))
                return f"no management server {lack} within {manager_seconds:g} s; {outcome}"
        else:
            last = monotonic()
            address, node = seen
            if node.state == "started":
                ask(address, node_id, seconds)
            elif node.state != "shutting_down":
                return f"node {node_id} is {node.state} and holds nothing that a signal could lose"
        if process.ends_within(_RETRY_SECONDS):
            return f"node {node_id} has stopped"
    return f"node {node_id} has not stopped within {seconds:g} s"


def ask(address: Address, node_id: int, seconds: float) -> None:
    """Request the node's stop from a management server. A refusal is logged, and the caller retries."""
    try:
        with Management(address, seconds) as server:
            server.stop_nodes([node_id], force=True)
    except (OSError, ManagementError) as error:
        print(error, file=sys.stderr, flush=True)


def main() -> None:
    """Stop, and report the outcome on standard error."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--connectstring", required=True)
    parser.add_argument("--node-id", type=int, required=True)
    parser.add_argument("--pid", required=True, help="the node's process; empty when it has ended")
    parser.add_argument("--manager-seconds", type=float, default=15)
    parser.add_argument("--seconds", type=float, required=True)
    parser.add_argument("--host", default="", help="the node's address")
    parser.add_argument("--node-group", action="append", default=[], help="the addresses of a group, with commas")
    parser.add_argument("--port", type=int, default=0, help="the data nodes' ServerPort")
    parser.add_argument("--watch", action="store_true", help="stop the node only if its peers end the cluster")
    arguments = parser.parse_args()
    if not arguments.pid:
        return
    process = Process(int(arguments.pid))
    if process.ends_within(0):
        return
    addresses = parse_connectstring(arguments.connectstring)
    groups = [group.split(",") for group in arguments.node_group]
    connections = Connections(int(arguments.pid), arguments.host, groups, arguments.port)
    if arguments.watch:
        text = watch(process, connections, addresses, arguments.node_id, arguments.seconds)
    else:
        text = stop(process, connections, addresses, arguments.node_id, arguments.manager_seconds, arguments.seconds)
    print(text, file=sys.stderr, flush=True)


if __name__ == "__main__":
    main()
