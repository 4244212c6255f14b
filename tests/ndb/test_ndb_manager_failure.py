"""ndb_cluster_info when the management server fails after it has reported the status of the nodes."""

from __future__ import annotations

import select
import socket
import socketserver
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from ansible_collections.lambdafs.cluster.plugins.modules import ndb_cluster_info

from tests.ndb.cluster import NdbCluster
from tests.ndb.modules import run_module

ALWAYS = 1000


@contextmanager
def failing_manager(ndb: NdbCluster, failures: int) -> Iterator[str]:
    """The connectstring of a relay to the real server that drops the connection at the first `get config` requests."""
    address, remaining = ndb.addresses[0], iter(range(failures, 0, -1))

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with socket.create_connection((address.host, address.port)) as manager:
                peers = {self.request: manager, manager: self.request}
                while True:
                    source = select.select(list(peers), [], [])[0][0]
                    data = source.recv(65536)
                    if not data or (source is self.request and data.startswith(b"get config") and next(remaining, 0)):
                        return
                    peers[source].sendall(data)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


def test_a_wait_continues_until_the_configuration_is_returned(ndb: NdbCluster) -> None:
    with failing_manager(ndb, 2) as connectstring:
        found = run_module(ndb_cluster_info, connectstring=connectstring, wait_for="started", generations=True)
    assert "failed" not in found
    assert [node["id"] for node in found["nodes"] if node["config_generation"]] == ndb.data_node_ids


def test_a_timeout_returns_the_nodes_so_that_the_caller_can_wait_again(ndb: NdbCluster) -> None:
    with failing_manager(ndb, ALWAYS) as connectstring:
        found = run_module(
            ndb_cluster_info, connectstring=connectstring, wait_for="started", generations=True, timeout=1
        )
    assert found["msg"].startswith(f"after 1 s: could not get the data nodes' configuration from {connectstring}")
    assert (found["failed"], found["met"], found["live_ids"]) == (True, False, ndb.data_node_ids)


def test_a_query_that_does_not_wait_fails(ndb: NdbCluster) -> None:
    with failing_manager(ndb, 1) as connectstring:
        found = run_module(ndb_cluster_info, connectstring=connectstring, generations=True)
    assert found["failed"]
    assert found["msg"].endswith("closed the connection before it responded to get config")
