# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides, on the control node, whom the firewalls of the user's own machines admit, and on which ports."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from ipaddress import IPv4Network
from typing import Any

from ..common.tiers import ALL
from .firewall_table import Table
from .obstacles import server_ports, server_units
from .plan import Plan

# A λFS client takes the first free port from 6000 to 6998. The whole range would include those of Kubernetes and Redis
_CLIENT_PORTS = range(6000, 6064)
_DATANODE_PORT = "ndb_mgmd_datanode_port"
_OF_NAMENODES = {
    "zookeeper": "zookeeper_client_port",
    "ndb_mgmd": "ndb_common_mgmd_port",
    "ndb_datanode": _DATANODE_PORT,
    "ndb_sql": "ndb_sql_port",
}
"""The port of each tier that λFS's NameNodes connect to."""
_SERVERS = server_units([tier.group for tier in ALL])
_NODE_ADDRESSES = ("InternalIP", "ExternalIP")


def firewall_plan(plan: Plan) -> dict[str, Any]:
    """What the role needs beside the Kubernetes nodes and the settings.

    Returns:
        The addresses of the `hosts`; whether that list `is_complete`; the `ports` of each reached host, and its
        `servers`, which are the units that must not start without the firewall; the hosts that are `deployed` and not
        known to be down, and those of them that --limit has `excluded`; and the `guests`, which are addresses that a
        deployed host may not admit yet.
    """
    addresses = {name: _addresses(plan, name) for name in plan.hosts}
    everyone = sorted({address for found in addresses.values() for address in found})
    unreachable = plan.unreachable
    deployed = [name for name in plan.deployed if name in plan.hosts and name not in unreachable]
    excluded = [name for name in deployed if name not in plan.found]
    # Most hosts have the same members
    tables = [Table({"hosts": text.split()}) for text in {found["firewall"] for found in plan.reached.values()} - {""}]
    guests = {address for address in everyone for table in tables if not table.admits(address)}
    if excluded:
        guests.update(address for name in plan.undeployed for address in addresses.get(name, ()))
    return {
        "hosts": everyone,
        "is_complete": plan.reached.keys() >= plan.hosts.keys(),
        "ports": {name: _ports(plan, name) for name in plan.reached},
        "servers": {name: _servers(plan, name) for name in plan.reached},
        "deployed": deployed,
        "excluded": excluded,
        "guests": sorted(guests),
    }


def firewall_setting_problems(plan: Plan, operators: Sequence[Any]) -> Iterator[str]:
    """A message for each setting that the firewall cannot follow. `operators` is lambdafs_operator_cidrs."""
    if _number(_datanode_port(plan)) == 0:
        yield (
            f"{_DATANODE_PORT} is 0, expected a fixed port that the firewall can close: remove it, or set "
            "lambdafs_firewall to false"
        )
    for cidr in operators:
        if not _is_ipv4(str(cidr)):
            yield (
                f"lambdafs_operator_cidrs contains {cidr!r}, expected an IPv4 address or network such as "
                "203.0.113.0/24: correct it"
            )


def has_cilium(nodes: Sequence[Mapping[str, Any]]) -> bool:
    """Whether Cilium provides the network of one of the Kubernetes Nodes."""
    conditions = (one for node in nodes for one in node.get("status", {}).get("conditions") or [])
    return any(condition.get("reason") == "CiliumIsUp" for condition in conditions)


def node_sources(nodes: Sequence[Mapping[str, Any]], cilium_nodes: Sequence[Mapping[str, Any]] = ()) -> list[str]:
    """The IPv4 addresses of Kubernetes Nodes, and the networks of their pods.

    Cilium has its own pod networks, in a CiliumNode with the Node's name. Its native routing does not masquerade them.
    """
    allocations = {one["metadata"]["name"]: one.get("spec", {}).get("ipam") or {} for one in cilium_nodes}
    found = []
    for node in nodes:
        addresses = node.get("status", {}).get("addresses") or []
        found += [one["address"] for one in addresses if one["type"] in _NODE_ADDRESSES]
        found += node.get("spec", {}).get("podCIDRs") or []
        ipam = allocations.get(node.get("metadata", {}).get("name"), {})
        found += ipam.get("podCIDRs") or []
        found += [cidr for pool in ipam.get("pools", {}).get("allocated") or [] for cidr in pool.get("cidrs") or []]
    return sorted(set(filter(_is_ipv4, found)))


def _addresses(plan: Plan, name: str) -> set[str]:
    """The cluster address, and that of the default route, from which a host reaches other networks."""
    routed = plan.reached[name]["likely_addresses"][-1:] if name in plan.reached else []
    return set(filter(_is_ipv4, (plan.hosts[name].address, *routed)))


def _ports(plan: Plan, name: str) -> dict[str, list[int]]:
    tiers, settings = plan.running_tiers[name], {**plan.settings[name], _DATANODE_PORT: _datanode_port(plan)}
    leader = _number(settings["benchmark_port"]) if any(tier.startswith("driver_") for tier in tiers) else None
    clients = _CLIENT_PORTS if any(tier.endswith("_lambdafs") for tier in tiers) else ()
    of_namenodes = [settings[_OF_NAMENODES[tier]] for tier in tiers if tier in _OF_NAMENODES]
    return {
        "tcp": sorted(filter(None, map(_number, server_ports(tiers, settings)))),
        "shared": [*clients, *([leader] if leader else [])],
        "udp": [leader + 1] if leader else [],
        "pods": sorted([*filter(None, map(_number, of_namenodes)), *clients]),
    }


def _servers(plan: Plan, name: str) -> list[str]:
    """A host keeps its server when it leaves that group. A unit of the same name on another host may be the owner's."""
    return sorted(server_units(plan.running_tiers[name]) | _SERVERS.intersection(plan.reached[name]["own_units"]))


def _datanode_port(plan: Plan) -> Any:
    """The management server configures the data nodes."""
    return plan.settings[plan.groups["ndb_mgmd"][0]][_DATANODE_PORT]


def _number(value: Any) -> int | None:
    """The role of a setting reports an invalid one."""
    return int(text) if (text := str(value).strip()).isdecimal() else None


def _is_ipv4(text: str) -> bool:
    try:
        IPv4Network(text)
    except ValueError:
        return False
    return True
