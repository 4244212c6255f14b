# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that the EKS nodes can reach the Kubernetes API. Takes parts of boto3 responses, and makes no AWS calls.

Nodes use the public endpoint if there is no private one, or if their DNS servers cannot resolve the private one. The
ranges of the public endpoint must then admit the addresses from which the nodes reach the internet.
"""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import ip_address, ip_network

from .preflight import Answer

_RANGES = "lambdafs_eks_endpoint_cidrs"
_AMAZON_DNS = "AmazonProvidedDNS"
# The Amazon DNS server also answers at these addresses, and at the third one of the VPC's primary range
_AMAZON_DNS_ADDRESSES = ("169.254.169.253", "fd00:ec2::253")


def is_restricted(cidrs: Sequence[str]) -> bool:
    """Whether there is a public endpoint, and it refuses some addresses."""
    return bool(cidrs) and "0.0.0.0/0" not in cidrs


def admits(cidrs: Sequence[str], addresses: Sequence[str]) -> bool:
    """Whether the ranges admit the nodes. Without `addresses`, that cannot be proven of a restricted endpoint."""
    return not is_restricted(cidrs) or (bool(addresses) and not _refused(cidrs, addresses))


def own_dns_servers(vpc: Answer, option_sets: Sequence[Answer]) -> list[str]:
    """The DNS servers in a VPC's DHCP options; empty if Amazon's server is among them."""
    servers = [
        value["Value"]
        for options in option_sets
        for option in options["DhcpConfigurations"]
        if option["Key"] == "domain-name-servers"
        for value in option["Values"]
    ]
    amazon = {_AMAZON_DNS, *_AMAZON_DNS_ADDRESSES, str(ip_network(vpc["CidrBlock"])[2])}
    return servers if amazon.isdisjoint(servers) else []


def nat_addresses(routes: Sequence[Answer], gateways: Sequence[Answer]) -> list[str]:
    """The public addresses behind these routes; empty unless each route leads to a public NAT gateway."""
    public = {
        one["NatGatewayId"]: [entry["PublicIp"] for entry in one["NatGatewayAddresses"] if entry.get("PublicIp")]
        for one in gateways
    }
    found = [public.get(route.get("NatGatewayId"), []) for route in routes]
    return sorted({address for addresses in found for address in addresses}) if all(found) else []


def public_only_problem(cidrs: Sequence[str], addresses: Sequence[str]) -> str:
    """The message for a cluster without a private endpoint, whose public one does not admit the nodes."""
    alternative = f", or add {_as_ranges(cidrs, addresses)} to {_RANGES}" if addresses else ""
    return (
        f"lambdafs_eks_endpoint_private is false, and the public endpoint of the Kubernetes API admits only "
        f"{', '.join(cidrs)}; expected an endpoint that the EKS nodes can reach; set lambdafs_eks_endpoint_private to "
        f"true{alternative}"
    )


def own_dns_problem(vpc_id: str, servers: Sequence[str], cidrs: Sequence[str], addresses: Sequence[str]) -> str:
    """The message for nodes that cannot resolve the private endpoint, and that the public one does not admit."""
    remedy = (
        f"add {_as_ranges(cidrs, addresses)} of the NAT gateway to {_RANGES}"
        if addresses
        else f"have the VPC's owner add {_AMAZON_DNS} to its DHCP options"
    )
    return (
        f"{_own_dns(vpc_id, servers, cidrs)}; expected an endpoint that the nodes can reach; {remedy}, or set "
        "lambdafs_eks_endpoint_public to false if the control node is in the VPC or has a VPN to it"
    )


def own_dns_warning(vpc_id: str, servers: Sequence[str], cidrs: Sequence[str]) -> str:
    """The warning for such nodes in the user's subnets, if only the network's owner knows their public addresses."""
    return (
        f"{_own_dns(vpc_id, servers, cidrs)}; the nodes fail with NodeCreationFailure unless {_RANGES} has the "
        "addresses from which lambdafs_subnet_ids reach the internet, which preflight cannot determine"
    )


def _own_dns(vpc_id: str, servers: Sequence[str], cidrs: Sequence[str]) -> str:
    return (
        f"VPC {vpc_id} has its own DNS servers ({', '.join(servers)}), which send the EKS nodes to the public endpoint "
        f"of the Kubernetes API unless they forward to {_AMAZON_DNS}, and that endpoint admits only {', '.join(cidrs)}"
    )


def _refused(cidrs: Sequence[str], addresses: Sequence[str]) -> list[str]:
    return [one for one in addresses if not any(ip_address(one) in ip_network(cidr) for cidr in cidrs)]


def _as_ranges(cidrs: Sequence[str], addresses: Sequence[str]) -> str:
    return ", ".join(f"{address}/32" for address in _refused(cidrs, addresses))
