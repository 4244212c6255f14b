# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Combines the inventory, the inspection of its hosts and the deployment's record."""

from __future__ import annotations

import uuid
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from ipaddress import IPv4Network, ip_address
from typing import Any

from ..common.addresses import is_public
from ..common.tiers import ALL, NDB_GROUPS
from ..vms.installed import is_same_deployment
from .inventory import tiers_by_host
from .network import public_network_problems, select_address
from .obstacles import has_our_unit, obstacles, owner_problems
from .recognition import has_recorded_address, has_recorded_keys, recorded_names
from .record import Host, Record, assign_indexes
from .settings import Groups

_NDB = frozenset(NDB_GROUPS)
_SERVERS = _NDB | {"zookeeper"}
_ADD_ADDRESS = "give each host an IPv4 address in a common network, because the deployment does not use IPv6"


@dataclass(frozen=True)
class Plan:
    """The hosts of a run.

    Attributes:
        cluster_name: name of the deployment.
        groups: the inventory's groups.
        recorded: the record before this run.
        found: the result of _own_host_info for each host within --limit; it has `problem` if that failed.
        settings: for each host, `private_ip_address` and `lambdafs_index` if given, and its ports and directories.
        subnet: lambdafs_subnet.
        confirms_new_hosts: whether the user has declared that the recorded machines are gone.
    """

    cluster_name: str
    groups: Groups
    recorded: Record
    found: Mapping[str, Mapping[str, Any]]
    settings: Mapping[str, Mapping[str, Any]]
    subnet: IPv4Network | None = None
    confirms_new_hosts: bool = False

    @property
    def owner(self) -> str:
        """The mark that identifies a host as part of this deployment."""
        return self._mark_of(self.known)

    @property
    def origin(self) -> str:
        """The ID of this deployment in its backups. If the record is lost, it is read from the hosts."""
        marks = {found["owner"] for found in self.reached.values()} - {""}
        return (marks.pop() if len(marks) == 1 and not self.recorded.hosts else self.owner).split()[-1]

    @cached_property
    def reached(self) -> dict[str, Mapping[str, Any]]:
        """The results of the inspections that succeeded."""
        return {name: found for name, found in self.found.items() if "problem" not in found}

    @cached_property
    def known(self) -> Record:
        """The record, without the machines that the user has confirmed as gone. Their replacements get a new mark."""
        if self.confirms_new_hosts and self._has_other_machines:
            return Record(self.recorded.id, generation=uuid.uuid4().hex[:8])
        return self.recorded

    @cached_property
    def hosts(self) -> dict[str, Host]:
        """The hosts of the inventory that were reached or are recorded."""
        indexes = {tier.group: self._indexes(tier.group) for tier in ALL}
        return {
            name: replace(host, indexes={tier: indexes[tier][name] for tier in tiers})
            for name, tiers in self._tiers.items()
            if (host := self._host(name))
        }

    @cached_property
    def running_tiers(self) -> dict[str, list[str]]:
        """The tiers of each host, with the SQL node of a management server."""
        implied = [] if self.groups.get("ndb_sql") else ["ndb_sql"]
        return {name: [*tiers, *(implied if "ndb_mgmd" in tiers else [])] for name, tiers in self._tiers.items()}

    @property
    def recorded_hosts(self) -> dict[str, Host]:
        """The hosts to record. A host that leaves a group keeps its index there until another host takes it."""
        taken = {place for host in self.hosts.values() for place in host.indexes.items()}

        def kept(host: Host) -> dict[str, int]:
            return dict(place for place in host.indexes.items() if place not in taken)

        absent = {name: replace(self.known.hosts[name], indexes=kept(self.known.hosts[name])) for name in self.absent}
        return absent | {
            name: replace(host, indexes=kept(self._earlier[name]) | host.indexes) if self._is_ours(name) else host
            for name, host in self.hosts.items()
        }

    @property
    def deployed(self) -> dict[str, Host]:
        """The record of each listed host, unless it has lost its mark."""
        return {name: host for name, host in self._earlier.items() if self._is_ours(name)}

    @cached_property
    def absent(self) -> list[str]:
        """The recorded hosts that the inventory does not list."""
        return sorted(self.known.hosts.keys() - self._recorded_names.values())

    @cached_property
    def unmarked(self) -> list[str]:
        """The reached hosts that no deployment has marked."""
        return [name for name, found in self.reached.items() if not found["owner"]]

    @property
    def to_mark(self) -> list[str]:
        """The reached hosts that lack the deployment's current mark."""
        return [name for name, found in self.reached.items() if found["owner"] != self.owner]

    @property
    def marks(self) -> dict[str, str]:
        """The deployment's mark on each reached host that has one, including marks from before `confirm_new_hosts`."""
        return {
            name: one["owner"] for name, one in self.reached.items() if is_same_deployment(one["owner"], self.owner)
        }

    @property
    def proven(self) -> list[str]:
        """The hosts that are recorded machines, by their mark or because a teardown has removed it."""
        return [
            name
            for name, host in self._earlier.items()
            if (found := self.reached.get(name))
            and (found["owner"] == self.owner or (self.recorded.is_being_removed and not found["owner"]))
            and (has_recorded_address(found, host) or has_recorded_keys(found, host))
        ]

    @property
    def unproven_servers(self) -> list[str]:
        """The recorded servers; empty if one of them proves that the inventory belongs to this deployment."""
        servers = {name for name, host in self.known.hosts.items() if _SERVERS & host.indexes.keys()}
        return sorted(servers) if servers.isdisjoint(map(self._recorded_names.get, self.proven)) else []

    @property
    def missing(self) -> list[str]:
        """The recorded hosts that this run has not reached. One that was reinstalled counts as reached."""
        reached = {
            self._recorded_names[name]
            for name, host in self._earlier.items()
            if (found := self.reached.get(name))
            and (found["owner"] == self.owner or (not found["owner"] and has_recorded_address(found, host)))
        }
        return sorted(self.known.hosts.keys() - reached)

    @property
    def undeployed(self) -> list[str]:
        """The hosts with a tier that site.yml has not set up."""
        return [name for name in self._tiers if self.new_tiers(name)]

    @property
    def unreachable(self) -> dict[str, str]:
        """The reason for each host whose inspection failed."""
        return {name: found["problem"] for name, found in self.found.items() if "problem" in found}

    def new_tiers(self, name: str) -> list[str]:
        """The tiers that the record does not have for a host."""
        known = {*self._earlier[name].indexes} if self._is_ours(name) else set()
        if "ndb_mgmd" in known and "ndb_sql" not in self._tiers[name]:
            known.add("ndb_sql")
        return [tier for tier in self.running_tiers[name] if tier not in known]

    def problems(self) -> Iterator[str]:
        """One message for each reason not to change any host."""
        if others := list(self.other_machines_problems()):
            yield from others
            return
        for name in self._tiers.keys() - self.hosts.keys():
            reason = self.unreachable.get(name, "--limit excludes it")
            yield f"{name} is new and could not be inspected ({reason}); expected SSH access with Python: correct that"
        for name, found in self.reached.items():
            foreign = list(owner_problems(name, found["owner"], self.owner))
            unused = [tier for tier in self.new_tiers(name) if not (found["owner"] and has_our_unit(found, tier))]
            yield from foreign or obstacles(name, found, unused, self.settings[name])
            yield from self._address_problems(name, found["addresses"])
        if not (self.subnet or self.known.hosts) and len(self.unmarked) == len(self._tiers):
            chosen = {name: host.address for name, host in self.hosts.items() if not self._given_address(name)}
            yield from public_network_problems(self.reached, chosen)
        yield from self._index_problems()

    def other_machines_problems(self) -> Iterator[str]:
        """A message if the inventory is not that of the recorded deployment."""
        if self.confirms_new_hosts or not self._has_other_machines:
            return
        recorded = ", ".join(f"{name} ({host.address})" for name, host in sorted(self.recorded.hosts.items())[:4])
        yield (
            f"The state directory belongs to a deployment {self.cluster_name} on {recorded}, but this inventory "
            "reaches none of its servers; expected that deployment's inventory. For a second deployment, set another "
            "lambdafs_cluster_name. If those machines are gone or were reinstalled, run site.yml with "
            f"-e confirm_new_hosts={self.cluster_name}, and then restore.yml if you have a backup"
        )

    def move_problems(self) -> Iterator[str]:
        """A message if servers would have to move to other addresses. A backup is still possible then."""
        if moves := [f"{name} from {self._earlier[name].address} to {one}" for name, one in self._moves.items()]:
            yield (
                f"This run would move {', '.join(moves)}; expected ZooKeeper and NDB to keep their addresses: restore "
                "the addresses, or revert lambdafs_subnet and private_ip_address. To move the deployment, keep the new "
                "settings and run backup.yml while the hosts still have the old addresses too, then teardown.yml, "
                "site.yml and restore.yml"
            )

    def exposure_warnings(self) -> Iterator[str]:
        """A message if servers without authentication would listen on public addresses."""
        public = [
            f"{name} ({host.address})"
            for name, host in self.hosts.items()
            if is_public(host.address) and _SERVERS & host.indexes.keys()
        ]
        if public:
            yield (
                f"ZooKeeper and NDB accept connections without a password, and listen on public addresses: "
                f"{', '.join(public)}. Remove lambdafs_firewall: false, unless your own firewall protects them"
            )

    @cached_property
    def _tiers(self) -> dict[str, list[str]]:
        return tiers_by_host(self.groups)

    @cached_property
    def _has_other_machines(self) -> bool:
        """Whether there is a record, and none of its machines is among the servers that this run has reached."""
        servers = [name for name, tiers in self._tiers.items() if _SERVERS.intersection(tiers)]
        found = [self.reached[name] for name in servers if name in self.reached]
        is_limited = any(name not in self.found and name in self.recorded.hosts for name in servers)
        # Only a mark proves identity, because testbeds reuse addresses and host keys. A teardown removes the marks
        return bool(self.recorded.hosts and found and not is_limited) and not any(
            one["owner"] == self._mark_of(self.recorded)
            or (self.recorded.is_being_removed and has_recorded_address(one, host) and has_recorded_keys(one, host))
            for one in found
            for host in self.recorded.hosts.values()
        )

    def _mark_of(self, record: Record) -> str:
        return " ".join(filter(None, (self.cluster_name, record.generation, record.id)))

    @cached_property
    def _recorded_names(self) -> dict[str, str]:
        return recorded_names(self._tiers, self.reached, self.known.hosts, self.owner)

    @cached_property
    def _earlier(self) -> dict[str, Host]:
        return {name: self.known.hosts[recorded] for name, recorded in self._recorded_names.items()}

    def _is_ours(self, name: str) -> bool:
        """Whether the host belongs to this deployment. A reinstalled machine has lost its mark, so it does not."""
        return name in self._earlier and name not in self.unmarked

    @cached_property
    def _wanted_addresses(self) -> dict[str, str]:
        peers = [host.address for host in self.known.hosts.values()]
        earlier = {name: host.address for name, host in self._earlier.items()}
        return {
            name: self._given_address(name) or select_address(found, self.subnet, earlier.get(name, ""), peers)
            for name, found in self.reached.items()
        }

    @cached_property
    def _moves(self) -> dict[str, str]:
        """The new address of each server that cannot move. ZooKeeper moves a member while the others have a quorum."""
        moved = {
            name: address
            for name, address in self._wanted_addresses.items()
            if self._is_ours(name)
            and address in self.reached[name]["addresses"]
            and address != (host := self._earlier[name]).address
            and (has_recorded_address(self.reached[name], host) or has_recorded_keys(self.reached[name], host))
        }
        members = self.groups.get("zookeeper", ())
        fixed = _SERVERS if len(moved.keys() & set(members)) * 2 >= len(members) else _NDB
        return {name: address for name, address in moved.items() if fixed & self._earlier[name].indexes.keys()}

    def _host(self, name: str) -> Host | None:
        earlier = self._earlier.get(name)
        if (found := self.reached.get(name)) is None:
            return earlier
        address = earlier.address if earlier and name in self._moves else self._wanted_addresses[name]
        # The kernel's share differs a little after each update, and NDB's configuration must not
        is_same = earlier and abs(earlier.memory_mb - found["memory_mb"]) < found["memory_mb"] / 20
        memory_mb = earlier.memory_mb if earlier and is_same else found["memory_mb"]
        login = found["user"], found["group"], found["home"]
        # Also after a reinstallation, because a shared home outlives it
        former = sorted({earlier.user, *earlier.former_users} - {found["user"]}) if earlier else []
        keys = list(found["host_keys"])
        return Host(address, *login, memory_mb, keys, ssh_port=found["ssh_port"], former_users=former)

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

    def _address_problems(self, name: str, addresses: Sequence[str]) -> Iterator[str]:
        address, listed = self._wanted_addresses[name], ", ".join(addresses)
        if not addresses:
            yield f"{name} has no IPv4 address, expected one that the other hosts reach: {_ADD_ADDRESS}"
        elif self.subnet and not any(ip_address(one) in self.subnet for one in addresses):
            yield (
                f"{name} has the IPv4 addresses {listed}, expected one in lambdafs_subnet {self.subnet}: correct the "
                "setting, or give the host an address in that network"
            )
        elif address not in addresses:
            yield (
                f"private_ip_address of {name} is {address}, expected one of the host's IPv4 addresses ({listed}): set "
                f"it to the one that the other hosts reach. If they reach none, {_ADD_ADDRESS}"
            )
        elif self.subnet and ip_address(address) not in self.subnet:
            yield (
                f"private_ip_address of {name} is {address}, expected an address in lambdafs_subnet {self.subnet}: "
                "remove one of the two"
            )
        elif (first := self._by_address[self.hosts[name].address]) != name:
            yield self._shared_address_problem(first, name, addresses)

    def _shared_address_problem(self, first: str, name: str, addresses: Sequence[str]) -> str:
        """Two names of one machine, or two machines whose address is local to each, such as that of Docker's bridge."""
        address = self.hosts[name].address
        of_first = self.reached[first]["addresses"] if first in self.reached else [address]
        others = [one for one in addresses if one not in of_first]
        if self.hosts[first].host_keys == self.hosts[name].host_keys and not (others and first in self.reached):
            return f"{first} and {name} have the address {address}, expected one name for a machine: merge them"
        selection = f"select another address of {name} ({', '.join(others)}) with lambdafs_subnet or private_ip_address"
        return (
            f"{first} and {name} are different machines with the same IPv4 address {address}, expected an address of "
            f"its own for each: {selection if others else _ADD_ADDRESS}"
        )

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
