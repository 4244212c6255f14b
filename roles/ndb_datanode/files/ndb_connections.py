# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ends the clients' access to a data node while no management server can, and detects that its peers have done so.

A node closes its listening socket and its clients' connections, and keeps those to its peers. Nothing of this outlasts
its process. The closed port also tells the peers that the node is about to stop. Needs root, `ss`, and Python 3.9.
"""

from __future__ import annotations

import socket
import struct
import subprocess
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import IPv6Address, ip_address
from pathlib import Path
from time import monotonic

from ndb_management import Address

_ESTABLISHED, _LISTEN = "01", "0A"
_PROBE_SECONDS = 1.0
LEAVING_SECONDS = 10.0
"""A peer that closed its port this long ago has stopped. Connections that remain are those of clients on its host."""


@dataclass(frozen=True)
class Socket:
    """A TCP socket of this host. `link` is the target of its file descriptor in /proc."""

    local: Address
    remote: Address
    listens: bool
    link: str


def _address(text: str) -> Address:
    digits, _colon, port = text.partition(":")
    host = ip_address(b"".join(struct.pack("=I", int(digits[at : at + 8], 16)) for at in range(0, len(digits), 8)))
    return Address(str(host.ipv4_mapped or host if isinstance(host, IPv6Address) else host), int(port, 16))


def parse_sockets(table: str) -> Iterator[Socket]:
    """The listening and the connected sockets in the text of /proc/net/tcp or tcp6."""
    for row in map(str.split, table.splitlines()[1:]):
        if row[3] in (_ESTABLISHED, _LISTEN):
            yield Socket(_address(row[1]), _address(row[2]), row[3] == _LISTEN, f"socket:[{row[9]}]")


def _sockets(pid: int) -> tuple[list[Socket], list[Socket]]:
    """The sockets of a process, and the others of its host. Both are empty if the process has ended."""
    process, links = Path("/proc", str(pid)), set()
    found: list[Socket] = []
    with suppress(FileNotFoundError, ProcessLookupError):
        for descriptor in (process / "fd").iterdir():
            with suppress(FileNotFoundError):  # closed meanwhile
                links.add(str(descriptor.readlink()))
        for name in ("tcp", "tcp6"):
            found += parse_sockets((process / "net" / name).read_text(encoding="ascii"))
    return [one for one in found if one.link in links], [one for one in found if one.link not in links]


def _close(sockets: Iterable[Socket]) -> None:
    def term(address: Address) -> str:
        return f"[{address.host}]:{address.port}" if ":" in address.host else str(address)

    for one in sockets:
        match = ["listening"] if one.listens else ["established", "dst", term(one.remote)]
        command = ["ss", "--kill", "--tcp", "--numeric", "state", *match, "src", term(one.local)]
        subprocess.run(command, stdout=subprocess.DEVNULL, check=False)


def _resolve(host: str) -> set[str]:
    return {str(entry[4][0]) for entry in socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)}


def survives(groups: Iterable[Collection[str]], running: Collection[str], leaving: Collection[str]) -> bool:
    """Whether the cluster goes on without an arbitrator: a majority of its nodes remains, and one of each group."""
    remaining = set(running).difference(leaving)
    needed = [group for group in groups if not set(running).isdisjoint(group)]
    return 2 * len(remaining) > len(running) and not any(remaining.isdisjoint(group) for group in needed)


class Connections:
    """The connections of one data node, and which of its peers run or are about to stop.

    Args:
        pid: the node's process.
        host: the node's address, as in `groups`.
        groups: the addresses of the data nodes, by node group.
        port: the data nodes' ServerPort. If the node listens on another, the peers' ports are unknown.
    """

    def __init__(self, pid: int, host: str, groups: Sequence[Sequence[str]], port: int) -> None:
        self._pid, self._host, self._groups, self._port = pid, host, groups, port
        self._peers = [peer for group in groups for peer in group if peer != host]
        self._shares_port = False
        self._last_open: dict[str, float] = {}
        self._closed: set[str] = set()

    def has_manager(self, managers: Sequence[Address]) -> bool:
        """Whether the node is connected to a management server. An idle connection outlasts a host that has died."""
        ports = {one.remote.port for one in _sockets(self._pid)[0]}
        for manager in managers:
            if manager.port in ports:
                with suppress(OSError), socket.create_connection((manager.host, manager.port), _PROBE_SECONDS):
                    return True
        return False

    def forget_peers(self) -> None:
        """Discard what `probe_peers` has found."""
        self._last_open.clear()
        self._closed.clear()

    def probe_peers(self) -> None:
        """Try the port of each connected peer. One counts as running from the time that its port was open."""
        own = _sockets(self._pid)[0]
        self._shares_port |= any(one.listens and one.local.port == self._port for one in own)
        connected = {one.remote.host for one in own}
        for peer in self._peers if self._shares_port else ():
            try:
                is_connected = not connected.isdisjoint(_resolve(peer))
                if is_connected:
                    socket.create_connection((peer, self._port), _PROBE_SECONDS).close()
                    self._last_open[peer] = monotonic()
                    self._closed.discard(peer)
            except ConnectionRefusedError:
                self._closed.add(peer)
                is_connected = monotonic() - self._last_open.get(peer, 0) < LEAVING_SECONDS
            except OSError:
                continue  # a timeout proves nothing
            if not is_connected:
                self._last_open.pop(peer, None)

    @property
    def open_peers(self) -> list[str]:
        """The running peers that still accept clients."""
        return [peer for peer in self._last_open if peer not in self._closed]

    def cluster_survives(self, is_leaving: bool) -> bool:
        """Whether the cluster outlives the peers that have closed their port, and this node if it `is_leaving`."""
        leaving = [*self._closed, *([self._host] if is_leaving else [])]
        return survives(self._groups, [self._host, *self._last_open], leaving)

    def close_port(self) -> None:
        """Close the node's port, and the connections that clients have made to it.

        Raises:
            OSError: the port is still open.
        """
        listening = [one for one in _sockets(self._pid)[0] if one.listens]
        ports = {one.local.port for one in listening}
        spared = {ip for peer in (self._last_open if self._shares_port else self._peers) for ip in _resolve(peer)}
        _close(listening)
        own = _sockets(self._pid)[0]
        if any(one.listens for one in own):
            raise OSError("ss --kill has not closed the node's port; it needs a kernel with CONFIG_INET_DIAG_DESTROY")
        _close(one for one in own if one.local.port in ports and one.remote.host not in spared)

    def disconnect_local_clients(self) -> None:
        """Close the connections of this host's clients to the peers, which cannot tell them from the node's own."""
        sources, peers = _resolve(self._host), {ip for peer in self._last_open for ip in _resolve(peer)}
        others = [one for one in _sockets(self._pid)[1] if one.local.host in sources]
        _close(one for one in others if one.remote.host in peers and one.remote.port == self._port)
