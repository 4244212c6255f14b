# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides what the firewall of one of the user's own machines guards, and what to report. Runs there, as root."""

from __future__ import annotations

import re
import struct
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from ipaddress import IPv6Address, ip_address
from pathlib import Path
from typing import NamedTuple

from ..common.addresses import is_public
from ..common.advice import abridged
from ..vms.installed import read_installed
from ..vms.processes import server_processes
from ..vms.state import read_text
from .firewall_table import MEMBERS, TABLE, TABLE_FILE, Table, is_ours, refused_ports
from .units import (
    CHECK_UNIT,
    FIREWALL_UNIT,
    NODE_EXPORTER_LINK,
    SIGNATURES,
    SQL_EXPORTER_FILE,
    SQL_EXPORTER_QUERY,
    UNIT_DIR,
)

UNIT_FILE, CHECK_FILE = f"{UNIT_DIR}/{FIREWALL_UNIT}", f"{UNIT_DIR}/{CHECK_UNIT}"
NODE_EXPORTER_PORT, SQL_EXPORTER_PORT = 9100, 9237
_ESTABLISHED, _LISTEN = "01", "0A"
# Anyone may start a λFS client, so it has no unit. In doubt, its port is closed
_CLIENT = re.compile(rb"java|hadoop")
_SHOWN = 5


class _Socket(NamedTuple):
    state: str
    address: str
    port: int
    peer: str


@dataclass(frozen=True)
class FirewallHost:
    """The host of this `name`, with its files and /proc below `root`."""

    name: str
    root: Path = Path("/")

    @cached_property
    def text(self) -> str:
        """The content of TABLE_FILE; empty if the host has no firewall."""
        return read_text(self.root / TABLE_FILE[1:]) or ""

    def foreign_parts(self, listing: str) -> list[str]:
        """The files and the loaded table that have the firewall's names, but that the deployment did not write."""
        parts = {
            **{file: _is_foreign_unit(self.root / file[1:]) for file in (UNIT_FILE, CHECK_FILE)},
            TABLE_FILE: self.text and not is_ours(self.text),
            f"table {TABLE}": listing and not is_ours(listing) and not is_ours(self.text),
        }
        return [name for name, is_foreign in parts.items() if is_foreign]

    def checked_servers(self) -> set[str]:
        """The deployment's units that systemd starts only if CHECK_UNIT succeeds."""
        return {server for server in SIGNATURES if self._check_link(server).is_symlink()}

    def remove_checks(self, servers: Collection[str]) -> None:
        """Let these `checked_servers` start without CHECK_UNIT. `systemctl disable` would remove a user's links too."""
        for link in map(self._check_link, servers):
            link.unlink()
            if not any(link.parent.iterdir()):
                link.parent.rmdir()

    def wanted(self, given: Table, shared_ports: Collection[int], kept: Collection[str]) -> Table:
        """The table to load.

        Args:
            given: the members, the ports of the host's servers, and those that pods need.
            shared_ports: the TCP ports that clients and benchmarks use at times. Those of other programs stay open.
            kept: the sets from which no element is removed.
        """
        present = Table.parse(self.text)
        in_use = {one.port for one in self._sockets if one.state == _LISTEN and not ip_address(one.address).is_loopback}
        of_others, of_servers = set(), set()
        for process in server_processes(self.root / "proc", ()):
            if process["unit"] in SIGNATURES:
                of_servers.update(process["ports"])
            elif not self._may_be_client(process["pid"]):
                of_others.update(process["ports"])
        former = (of_servers & present.ports()) - given.ports()  # a server keeps its port until it restarts
        tcp = {*given.ports(), *self._exporter_ports(), *(set(shared_ports) - (of_others & in_use)), *former}
        pods = given.ports("pod_ports") | (former & present.ports("pod_ports"))
        ports = {"tcp_ports": [*map(str, tcp)], "pod_ports": [*map(str, pods)]}
        return Table({**given.sets, **ports}).keeping(present, kept)

    def stranger_problems(self, wanted: Table) -> Iterator[str]:
        """A message if the host's first table would refuse a client that is connected now."""
        served = wanted.ports() & {one.port for one in self._sockets if one.state == _LISTEN}
        peers: dict[str, set[int]] = {}
        for one in self._sockets:
            is_remote = one.peer != one.address and not ip_address(one.peer).is_loopback
            if one.state == _ESTABLISHED and one.port in served and is_remote:
                peers.setdefault(one.peer, set()).add(one.port)
        if not self.text and (strangers := _outside(wanted, peers)):
            yield (
                f"{self.name} has connections from {strangers}, which its new firewall would refuse; expected only the "
                "deployment's hosts and NameNodes: add the clients that you know to lambdafs_operator_cidrs and "
                "stop the others, or set lambdafs_firewall to false"
            )

    def drift(self, given: Table, is_active: bool) -> Iterator[str]:
        """A message for each way in which the firewall falls short of `given`."""
        present = Table.parse(self.text)
        if not is_active:
            yield (
                f"{self.name} has no active firewall, expected the unit lambdafs-firewall and its table: run site.yml, "
                "or set lambdafs_firewall to false"
            )
            return
        members = ((one, name == "kubernetes") for name in MEMBERS for one in given.sets.get(name, ()))
        if missing := [one for one, is_of_pods in members if not present.admits(one, is_of_pods)]:
            yield (
                f"The firewall of {self.name} refuses {abridged(missing, _SHOWN)}; expected it to admit the "
                "inventory's hosts, the NameNodes' Kubernetes nodes and pods, and lambdafs_operator_cidrs: run site.yml"
            )
        if unguarded := sorted(given.ports() - present.ports()):
            yield (
                f"The firewall of {self.name} leaves the ports {', '.join(map(str, unguarded))} open, expected it to "
                "close all of the deployment's: run site.yml"
            )

    def refusal_warnings(self, wanted: Table, listing: str) -> Iterator[str]:
        """A message if the loaded table has refused addresses that site.yml would not admit either."""
        if refused := _outside(wanted, refused_ports(listing)):
            yield (
                f"The firewall of {self.name} has refused {refused} within the last hour. To admit an address, add it "
                "to lambdafs_operator_cidrs and run site.yml"
            )

    def _check_link(self, server: str) -> Path:
        return self.root / UNIT_DIR[1:] / f"{server}.requires" / CHECK_UNIT

    @cached_property
    def _sockets(self) -> list[_Socket]:
        tables = (read_text(self.root / "proc/net" / name) or "" for name in ("tcp", "tcp6"))
        rows = (line.split() for table in tables for line in table.splitlines()[1:])
        return [_Socket(row[3], *_endpoint(row[1]), _endpoint(row[2])[0]) for row in rows]

    def _may_be_client(self, pid: int) -> bool:
        with suppress(FileNotFoundError, ProcessLookupError):
            return bool(_CLIENT.search((self.root / f"proc/{pid}/cmdline").read_bytes()))
        return True  # it has ended, so its port is free

    def _exporter_ports(self) -> Iterator[int]:
        """The exporters may be the owner's, unless monitoring.yml has set them up."""
        if self.root / NODE_EXPORTER_LINK[1:] in read_installed(self.root).paths:
            yield NODE_EXPORTER_PORT
        queries = self.root / SQL_EXPORTER_FILE[1:]
        if queries.is_file() and SQL_EXPORTER_QUERY.encode() in queries.read_bytes():
            yield SQL_EXPORTER_PORT


def _endpoint(text: str) -> tuple[str, int]:
    """Parse an address and a port of /proc/net/tcp, which prints 32-bit words in the host's byte order."""
    digits, _colon, port = text.partition(":")
    address = ip_address(b"".join(struct.pack("=I", int(word, 16)) for word in re.findall(".{8}", digits)))
    mapped = address.ipv4_mapped if isinstance(address, IPv6Address) else None
    return str(mapped or address), int(port, 16)


def _is_foreign_unit(path: Path) -> bool:
    """A masked unit is a link without text."""
    text = read_text(path) or ""
    return (bool(text) or path.is_symlink()) and SIGNATURES[path.name] not in text


def _outside(table: Table, ports: Mapping[str, Collection[int]]) -> str:
    """List the addresses and ports that a table refuses. Private ones are first, because scanners have public ones."""
    found, of_pods = [], table.ports("pod_ports")
    for address in sorted(ports, key=lambda address: (is_public(address), address)):
        if refused := [str(port) for port in sorted(ports[address]) if not table.admits(address, port in of_pods)]:
            found.append(f"{address} (port {abridged(refused, _SHOWN)})")
    return abridged(found, _SHOWN)
