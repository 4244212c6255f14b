# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Combines the inventory, the inspection of its hosts and the deployment's record."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._tiers import ALL
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._inventory import tiers_by_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._obstacles import obstacles, owner_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._record import Host, Record, assign_indexes
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._settings import Groups

_BENCHMARKED = ("lambdafs", "hopsfs")


@dataclass(frozen=True)
class Plan:
    """The hosts of a run.

    Attributes:
        cluster_name: name of the deployment.
        groups: those of the inventory.
        recorded: the record before this run.
        found: the result of _own_host_info for each host within --limit; it has `problem` if that failed.
        settings: for each host, `private_ip_address` and `lambdafs_index` if given, and what `obstacles` reads.
    """

    cluster_name: str
    groups: Groups
    recorded: Record
    found: Mapping[str, Mapping[str, Any]]
    settings: Mapping[str, Mapping[str, Any]]

    @property
    def owner(self) -> str:
        """What marks a host as this deployment's."""
        return f"{self.cluster_name} {self.recorded.id}"

    @cached_property
    def hosts(self) -> dict[str, Host]:
        """The hosts that were reached or are recorded."""
        indexes = {tier.group: self._indexes(tier.group) for tier in ALL}
        return {
            name: replace(host, indexes={tier: indexes[tier][name] for tier in tiers})
            for name, tiers in self._tiers.items()
            if (host := self._host(name))
        }

    @cached_property
    def unmarked(self) -> list[str]:
        """The reached hosts that no deployment has marked."""
        return [name for name, found in self._reached.items() if not found["owner"]]

    @property
    def undeployed(self) -> list[str]:
        """The hosts with a tier that site.yml has not set up."""
        return [name for name in self._tiers if self._new_tiers(name)]

    @property
    def unreachable(self) -> dict[str, str]:
        """The reason for each host whose inspection failed."""
        return {name: found["problem"] for name, found in self.found.items() if "problem" in found}

    def problems(self) -> Iterator[str]:
        """One message for each reason not to change any host."""
        for name in self._tiers.keys() - self.hosts.keys():
            reason = self.unreachable.get(name, "--limit excludes it")
            yield f"{name} is new and could not be inspected ({reason}); expected SSH access with Python: correct that"
        for name, found in self._reached.items():
            foreign = list(owner_problems(name, found["owner"], self.owner))
            yield from foreign or obstacles(name, found, self._new_tiers(name), self.settings[name])
            yield from self._address_problems(name, found["addresses"])
        yield from self._index_problems()
        yield from self._user_problems()

    def exposure_warnings(self) -> Iterator[str]:
        """A message if servers without authentication would listen on public addresses."""
        public = [
            f"{name} ({host.address})"
            for name, host in self.hosts.items()
            if _is_public(host.address) and any(tier.startswith(("zookeeper", "ndb_")) for tier in host.indexes)
        ]
        if public:
            yield (
                f"ZooKeeper and NDB accept connections without a password, and listen on public addresses: "
                f"{', '.join(public)}. Protect them with a firewall, or set private_ip_address before the first run"
            )

    @cached_property
    def _tiers(self) -> dict[str, list[str]]:
        return tiers_by_host(self.groups)

    @cached_property
    def _reached(self) -> dict[str, Mapping[str, Any]]:
        return {name: found for name, found in self.found.items() if "problem" not in found}

    @cached_property
    def _earlier(self) -> dict[str, Host]:
        """The record of each host; a renamed one is recognized by its address."""
        gone = {host.address: host for name, host in self.recorded.hosts.items() if name not in self._tiers}
        renamed = {name: gone[one] for name, found in self._reached.items() for one in gone.keys() & found["addresses"]}
        return renamed | {name: host for name, host in self.recorded.hosts.items() if name in self._tiers}

    def _host(self, name: str) -> Host | None:
        if (found := self._reached.get(name)) is None:
            return self._earlier.get(name)
        earlier = [self._earlier[name].address] if name in self._earlier else []
        likely = (one for one in (*earlier, *found["likely_addresses"]) if one in found["addresses"])
        address = self._given_address(name) or next(likely, next(iter(found["addresses"]), ""))
        # The kernel's share differs a little after each update, and NDB's configuration must not
        is_same = earlier and abs(self._earlier[name].memory_mb - found["memory_mb"]) < found["memory_mb"] / 20
        memory_mb = self._earlier[name].memory_mb if is_same else found["memory_mb"]
        return Host(address, found["user"], found["group"], found["home"], memory_mb, list(found["host_keys"]))

    def _given_address(self, name: str) -> str:
        return str(self.settings[name].get("private_ip_address") or "").strip()

    def _given_index(self, name: str) -> int | None:
        text = str(self.settings[name].get("lambdafs_index", "")).strip()
        return int(text) if text.isdecimal() else None

    def _indexes(self, tier: str) -> dict[str, int]:
        hosts: Sequence[str] = [str(name) for name in self.groups.get(tier, ())]
        given = {name: index for name in hosts if (index := self._given_index(name)) is not None}
        known = {name: host.indexes[tier] for name, host in self._earlier.items() if tier in host.indexes}
        return assign_indexes(hosts, given | known)

    def _new_tiers(self, name: str) -> list[str]:
        """A reinstalled machine has lost its mark, so nothing on it is ours."""
        is_ours = name in self._earlier and name not in self.unmarked
        known = self._earlier[name].indexes if is_ours else {}
        new = [tier for tier in self._tiers[name] if tier not in known]
        return [*new, "ndb_sql"] if "ndb_mgmd" in new and not self.groups.get("ndb_sql") else new

    def _address_problems(self, name: str, addresses: Sequence[str]) -> Iterator[str]:
        address = self.hosts[name].address
        if address not in addresses:
            yield (
                f"{name} has the IPv4 addresses {', '.join(addresses) or 'none'}, expected "
                f"{address or 'one that the other hosts reach'}: correct its private_ip_address"
            )
        elif (first := self._by_address[address]) != name:
            yield f"{first} and {name} have the address {address}, expected one name for a machine: merge them"

    @cached_property
    def _by_address(self) -> dict[str, str]:
        return {host.address: name for name, host in reversed(self.hosts.items())}

    def _index_problems(self) -> Iterator[str]:
        for name, host in self.hosts.items():
            if "lambdafs_index" not in self.settings[name]:
                continue
            for tier, index in host.indexes.items():
                if index != self._given_index(name):
                    yield (
                        f"lambdafs_index of {name} is {self.settings[name]['lambdafs_index']!r}, expected {index}, its "
                        f"index in {tier}: remove it"
                    )

    def _user_problems(self) -> Iterator[str]:
        """A driver runs benchmarks on its clients as its own user."""
        for system in _BENCHMARKED:
            tiers = {f"driver_{system}", f"client_{system}"}
            users = {name: host.user for name, host in self.hosts.items() if tiers & host.indexes.keys()}
            if len(set(users.values())) > 1:
                logins = ", ".join(f"{user}@{name}" for name, user in users.items())
                yield f"The drivers and clients of {system} are {logins}, expected one user: set the same ansible_user"


def _is_public(address: str) -> bool:
    try:
        return ipaddress.ip_address(address).is_global
    except ValueError:
        return False
