# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The nftables table that closes the deployment's ports on one of the user's own machines."""

from __future__ import annotations

import hashlib
import re
from bisect import bisect_right
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from ipaddress import IPv4Network, collapse_addresses, ip_network

TABLE = "inet lambdafs"
TABLE_FILE = "/etc/lambdafs/firewall.nft"
MEMBERS = ("hosts", "kubernetes", "operators")
PORTS = ("tcp_ports", "udp_ports", "pod_ports")
SETS = (*MEMBERS, *PORTS)

_TRUSTED = ("hosts", "operators")
_ELEMENTS = re.compile(rf"^add element {TABLE} (\w+) {{ (.*) }}$", re.MULTILINE)
# The unit lambdafs-firewall.service also finds this comment in the loaded table, and compares it with the file
_VERSION = re.compile(r"version [0-9a-f]{16}")
_REFUSED = re.compile(r"(\d+\.\d+\.\d+\.\d+) \. (\d+)")
_RULES = """\
# Written by lambdafs.cluster. To admit an address, add it to lambdafs_operator_cidrs and run site.yml

# The file is one transaction. The first command lets the second succeed
table inet lambdafs
delete table inet lambdafs

table inet lambdafs {
    set hosts { type ipv4_addr; flags interval; }
    set kubernetes { type ipv4_addr; flags interval; }
    set operators { type ipv4_addr; flags interval; }
    # New hosts, while site.yml checks them
    set guests { type ipv4_addr; flags timeout; timeout 1h; }
    set refused { type ipv4_addr . inet_service; flags dynamic, timeout; timeout 1h; size 4096; }
    set tcp_ports { type inet_service; }
    set udp_ports { type inet_service; }
    # The TCP ports that λFS's NameNodes connect to
    set pod_ports { type inet_service; }

    chain sources {
        iif lo return
        ip saddr @hosts return
        ip saddr @operators return
        ip saddr @guests return
        tcp dport @pod_ports ip saddr @kubernetes return
        # This host's pods under Calico and Cilium, whose addresses no Node reports
        tcp dport @pod_ports iifname "cali*" return
        tcp dport @pod_ports iifname "lxc*" return
        # A rule of its own, because it ends early if the set is full
        meta l4proto { tcp, udp } update @refused { ip saddr . th dport }
        drop comment "VERSION"
    }

    # Before destination NAT. Only the first packet of a TCP connection is checked, so nothing needs connection tracking
    chain prerouting {
        type filter hook prerouting priority -110; policy accept;
        tcp flags & (syn | ack) == syn tcp dport @tcp_ports fib daddr type local jump sources
        udp dport @udp_ports fib daddr type local jump sources
    }
}

"""


@dataclass(frozen=True)
class Table:
    """The elements of each of SETS. Members are IPv4 addresses or networks."""

    sets: Mapping[str, Collection[str]] = field(default_factory=dict)

    @classmethod
    def parse(cls, text: str) -> Table:
        """The table in the content of TABLE_FILE."""
        sets = {name: elements.split(", ") for name, elements in _ELEMENTS.findall(text)}
        if "tcp_ports" in sets and "set pod_ports" not in text:  # 0.10.0 admitted pods to every port
            sets["pod_ports"] = sets["tcp_ports"]
        return cls(sets)

    @property
    def text(self) -> str:
        """The content of TABLE_FILE. nftables rejects networks that overlap within a set, so they are merged."""
        sets = {name: [*map(_shown, self._networks(name))] for name in MEMBERS}
        sets |= {name: [*map(str, sorted(self.ports(name)))] for name in PORTS}
        text = _RULES + "".join(
            f"add element {TABLE} {name} {{ {', '.join(elements)} }}\n" for name, elements in sets.items() if elements
        )
        return text.replace("VERSION", f"version {hashlib.sha256(text.encode()).hexdigest()[:16]}")

    def ports(self, name: str = "tcp_ports") -> set[int]:
        """The elements of one of PORTS."""
        return set(map(int, self.sets.get(name, ())))

    @property
    def trusted(self) -> str:
        """The members that may connect to every port, separated by spaces. Ansible passes a string on much faster."""
        return " ".join(element for name in _TRUSTED for element in self.sets.get(name, ()))

    def admits(self, source: str, to_pod_port: bool = False) -> bool:
        """Whether an address, or all of a network, may connect to every port, or at least to the `pod_ports`."""
        wanted, members = ip_network(source), self._all_networks if to_pod_port else self._trusted_networks
        if not isinstance(wanted, IPv4Network):
            return False
        place = bisect_right(members, wanted)
        return place > 0 and wanted.subnet_of(members[place - 1])

    def keeping(self, present: Table, names: Iterable[str]) -> Table:
        """This table, with the elements that another has in these sets."""
        return Table({**self.sets, **{name: [*self.sets.get(name, ()), *present.sets.get(name, ())] for name in names}})

    @cached_property
    def _all_networks(self) -> list[IPv4Network]:
        return self._networks(*MEMBERS)

    @cached_property
    def _trusted_networks(self) -> list[IPv4Network]:
        return self._networks(*_TRUSTED)

    def _networks(self, *names: str) -> list[IPv4Network]:
        """The elements of these sets, merged and sorted."""
        return sorted(collapse_addresses(IPv4Network(one) for name in names for one in self.sets.get(name, ())))


def is_loaded(text: str, listing: str) -> bool:
    """Whether the output of `nft list table` shows the table of a file."""
    return bool(found := _VERSION.findall(listing)) and found == _VERSION.findall(text)


def is_ours(text: str) -> bool:
    """Whether the deployment has written a table, given as its file or as the output of `nft list table`."""
    return _VERSION.search(text) is not None


def refused_ports(listing: str) -> dict[str, set[int]]:
    """The ports that each address was refused on, from the output of `nft list table`."""
    found: dict[str, set[int]] = {}
    for address, port in _REFUSED.findall(listing):
        found.setdefault(address, set()).add(int(port))
    return found


def _shown(network: IPv4Network) -> str:
    return str(network.network_address if network.num_addresses == 1 else network)
