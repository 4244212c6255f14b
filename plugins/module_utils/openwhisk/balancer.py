# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the scheme of OpenWhisk's load balancer, and computes its source ranges."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..helm.manifest import is_internal

# Kubernetes names a classic load balancer after the Service's UID, and AWS prefixes the host name of an internal one
_CLASSIC_HOST = re.compile(r"(?P<internal>internal-)?a[0-9a-f]{31}-\d+\.")
_CALLERS = ("PrimaryLambdaFSClientVM", "LambdaFSClientVM")
_SSH = 22


def scheme_problem(services: Sequence[Mapping[str, Any]], ingress: Mapping[str, Any]) -> str:
    """Return why the API's Service must be recreated, or an empty string: it is missing, or has the wrong scheme.

    Args:
        services: the Service as Kubernetes has it, or none.
        ingress: ``whisk.ingress`` of the chart's values.
    """
    if not services:
        return "the Service of OpenWhisk's API is missing, expected it to exist"
    if ingress["type"] != "LoadBalancer":
        return ""
    internal = is_internal(ingress.get("annotations") or {})
    for entry in services[0].get("status", {}).get("loadBalancer", {}).get("ingress", []):
        host = _CLASSIC_HOST.match(entry.get("hostname", ""))
        if host and bool(host["internal"]) != internal:
            found, expected = ("internet-facing", "internal") if internal else ("internal", "internet-facing")
            return f"load balancer {entry['hostname']} is {found}, expected {expected} (eks_openwhisk_internal)"
    return ""


def source_ranges(
    resources: Mapping[str, Sequence[Mapping[str, Any]]], named: Iterable[str], internal: bool = False
) -> list[str]:
    """The source ranges of a load balancer. Without any, Kubernetes allows all addresses.

    A public one always has some. An internal one has none if no subnet is known, as in a cluster of the user's.

    Args:
        resources: the deployment's subnets, from which its requests reach an internal load balancer; or its instances,
            Elastic IPs and security groups, from whose public addresses they reach a public one.
        named: additional ranges. If empty, a public one admits the ranges that have SSH access to the VMs.
        internal: whether it is internal to the VPC.

    Raises:
        ValueError: one of the named ranges is not an IPv4 range.
    """
    if internal:
        subnets = [subnet["cidr_block"] for subnet in resources.get("subnets", [])]
        return _collapsed(map(_network, [*subnets, *named])) if subnets else []
    operators = [
        source["cidr_ip"]
        for group in resources.get("security_groups", [])
        for rule in group["ip_permissions"]
        if rule.get("from_port") == _SSH
        for source in rule["ip_ranges"]
    ]
    callers = [vm for vm in resources.get("instances", []) if vm["tags"].get("Component") in _CALLERS]
    own = [vm["public_ip_address"] for vm in callers if vm.get("public_ip_address")]
    own += [address["public_ip"] for address in resources.get("elastic_ips", [])]
    networks = [*map(_network, list(named) or operators), *map(ipaddress.IPv4Network, own)]
    return _collapsed(networks) or ["127.0.0.1/32"]


def _collapsed(networks: Iterable[ipaddress.IPv4Network]) -> list[str]:
    return [str(network) for network in ipaddress.collapse_addresses(networks)]


def _network(text: str) -> ipaddress.IPv4Network:
    try:
        return ipaddress.IPv4Network(text)
    except ValueError as error:
        raise ValueError(
            f"eks_openwhisk_source_cidrs has {text!r} ({error}); expected IPv4 ranges such as 203.0.113.0/24; "
            "correct it"
        ) from None
