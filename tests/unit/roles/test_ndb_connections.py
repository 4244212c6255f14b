"""How a data node without a management server reads its sockets, and decides whether the cluster outlives a stop."""

from __future__ import annotations

import os
import random
import socket
import struct
import subprocess
import sys
from contextlib import ExitStack
from ipaddress import ip_address

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import management

from tests.repository import load_program


@pytest.fixture
def library(monkeypatch):
    monkeypatch.setitem(sys.modules, "ndb_management", management)
    return load_program("roles/ndb_datanode/files/ndb_connections.py")


@pytest.mark.parametrize(
    ("groups", "running", "leaving", "expected"),
    [
        ("ab", "ab", "a", False),
        ("ab", "a", "", True),
        ("abc", "abc", "a", True),
        ("ab cd", "abcd", "a", True),
        ("ab cd", "abcd", "ac", False),
        ("ab cd", "bcd", "b", False),
        ("ab cd", "bcd", "c", True),
        ("ab cd ef", "abcd", "a", True),
    ],
)
def test_without_an_arbitrator_a_majority_with_every_group_survives(library, groups, running, leaving, expected):
    assert library.survives([list(group) for group in groups.split()], list(running), list(leaving)) is expected


def test_any_address_is_read_as_the_kernel_writes_it(library):
    generator = random.Random(1)  # noqa: S311
    for _ in range(200):
        ipv4, ipv6, port = generator.randbytes(4), generator.randbytes(16), generator.randrange(65536)
        for packed, expected in [(ipv4, ipv4), (bytes(10) + b"\xff\xff" + ipv4, ipv4), (ipv6, ipv6)]:
            text = "".join(f"{word:08X}" for (word,) in struct.iter_unpack("=I", packed)) + f":{port:04X}"
            (found,) = library.parse_sockets(f"header\n0: {text} {text} 01 0:0 0:0 0 0 0 77\n0: {text} {text} 06\n")
            assert (found.remote, found.link) == (management.Address(str(ip_address(expected)), port), "socket:[77]")


def test_a_connection_does_not_count_after_its_management_server_has_gone(library):
    connections = library.Connections(os.getpid(), "", [], 0)
    with socket.create_server(("127.0.0.1", 0)) as server:
        managers = [management.Address(*server.getsockname())]
        assert not connections.has_manager(managers)
        with socket.create_connection(server.getsockname()), server.accept()[0]:
            assert connections.has_manager(managers)
            server.close()
            assert not connections.has_manager(managers)


NODE = """
import socket, sys
with socket.create_server(("", 0), family=socket.AF_INET6, dualstack_ipv6=True) as server:
    print(server.getsockname()[1], flush=True)
    accepted = [server.accept() for _ in range(3)]
    print(flush=True)
    sys.stdin.read()
"""


def is_open(connection):
    connection.settimeout(0.2)
    try:
        connection.recv(1)
    except OSError as error:
        return isinstance(error, TimeoutError)
    return False


@pytest.mark.system
def test_only_the_connections_of_clients_are_closed(library):
    own, peer, stopped_peer, client = (f"127.0.8.{number}" for number in range(1, 5))
    with ExitStack() as stack:
        command = [sys.executable, "-c", NODE]
        node = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        port = int(node.stdout.readline())

        def connect(source, host, port=port):
            return stack.enter_context(socket.create_connection((host, port), source_address=(source, 0)))

        inbound = [connect(source, own) for source in (peer, stopped_peer, client)]
        node.stdout.readline()
        stranger = stack.enter_context(socket.create_server((peer, 0)))
        outbound = [connect(own, peer), connect(own, *stranger.getsockname())]
        connections = library.Connections(node.pid, own, [[own, peer]], port)
        connections.probe_peers()
        assert connections.open_peers == [peer]  # the node's wildcard address answers for it
        connections.disconnect_local_clients()
        assert list(map(is_open, outbound)) == [False, True]
        connections.close_port()
        assert list(map(is_open, inbound)) == [True, False, False]
        with pytest.raises(ConnectionRefusedError):
            connect(client, own)
