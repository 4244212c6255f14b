"""The sockets that a deployment listens on, as ss lists them on the user's own machines."""

from __future__ import annotations

import re
from ipaddress import ip_address
from typing import NamedTuple

from tests.e2e.own.own_machines import HOSTS, SQL_PORT, Researcher

# ZooKeeper's ports, those of NDB's management server, data nodes and SQL node, and HopsFS's
CLUSTER_PORTS = {2181, 2888, 3888, 7000, 1186, 2202, SQL_PORT, 8020}
POD_PORTS = {2181, 1186, 2202, SQL_PORT}
WEB_PORTS = {8081, 50070}
EXPORTER_PORTS = {9100, 9237}
_OF_THE_OWNER = re.compile(r'\("(sshd|mariadbd)"')


class Socket(NamedTuple):
    host: str
    protocol: str
    address: str
    port: int

    @property
    def is_loopback(self) -> bool:
        return self.address != "*" and ip_address(self.address).is_loopback


def listening(user: Researcher) -> list[Socket]:
    """Those of every program that the owner did not run before."""
    found = []
    for host in HOSTS:
        for line in user.on(host, "ss --no-header --listening --tcp --udp --numeric --processes").splitlines():
            address, _colon, port = line.split()[4].rpartition(":")
            if not _OF_THE_OWNER.search(line):
                found.append(Socket(host, line.split()[0], address.strip("[]").removeprefix("::ffff:"), int(port)))
    return found


def check_bound_narrowly(user: Researcher, on_the_lan: set[int], on_loopback: set[int]) -> None:
    """These ports are all that the deployment has open, and none of them is open on the control network."""
    sockets = listening(user)
    remote = [one for one in sockets if not one.is_loopback]
    assert [one for one in remote if one.address != user.machines.addresses[one.host]] == []
    assert ({one.port for one in remote}, {one.port for one in sockets if one.is_loopback}) == (on_the_lan, on_loopback)
