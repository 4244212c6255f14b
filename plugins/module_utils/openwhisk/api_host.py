# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the host at which clients reach OpenWhisk's API."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from ipaddress import IPv4Network, ip_address
from typing import Any

from ..common.addresses import is_public
from ..common.kubernetes import is_node_ready
from ..own_hosts.network import parse_subnet

_INVOKER_GROUP = "invoker-nodes"


def openwhisk_api_host(services: Sequence[Mapping[str, Any]], cluster: Mapping[str, Any]) -> str:
    """The load balancer's name or address, or a node's address and port. Empty while there is none.

    Args:
        services: the API's Service, or none.
        cluster: read only for a NodePort: its `nodes`, the `subnet` whose addresses are preferred, and the addresses in
            the API's certificate (`certified`). A certified address is preferred, so that the host is stable.
    """
    if not services:
        return ""
    spec = services[0].get("spec", {})
    if spec.get("type") != "NodePort":
        balancers = services[0].get("status", {}).get("loadBalancer", {}).get("ingress", [])
        return next(filter(None, (one.get("hostname") or one.get("ip") for one in balancers)), "")
    nodes = list(filter(is_node_ready, cluster["nodes"]))
    addresses = node_addresses(list(filter(_is_lasting, nodes)) or nodes, parse_subnet(cluster.get("subnet", "")))
    port = next(one["nodePort"] for one in spec["ports"] if one.get("name") == "https")
    preferred = sorted(addresses, key=lambda one: (one not in cluster["certified"], is_public(one)))
    return f"{preferred[0]}:{port}" if preferred else ""


def _is_lasting(node: Mapping[str, Any]) -> bool:
    """Whether a node is likely to stay. EKS cordons a node before it terminates it, and invoker nodes come and go."""
    group = node["metadata"].get("labels", {}).get("eks.amazonaws.com/nodegroup")
    return group is None or not (group == _INVOKER_GROUP or node.get("spec", {}).get("unschedulable"))


def node_addresses(nodes: Sequence[Mapping[str, Any]], subnet: IPv4Network | None) -> list[str]:
    """Return the ready nodes' IPv4 addresses in the subnet or, if there are none, their internal addresses."""
    # An ExternalIP counts only inside the subnet, because it may be a NAT address that pods cannot reach
    entries = [
        (entry["address"], entry["type"] == "InternalIP", subnet is not None and ip_address(entry["address"]) in subnet)
        for node in sorted(filter(is_node_ready, nodes), key=lambda node: str(node["metadata"]["name"]))
        for entry in node["status"].get("addresses", [])
        if entry["type"] in ("InternalIP", "ExternalIP") and ":" not in entry["address"]
    ]
    selected = [address for address, _is_internal, is_selected in entries if is_selected]
    return selected or [address for address, is_internal, _is_selected in entries if is_internal]
