# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The address ranges that EKS accepts for the public endpoint of the Kubernetes API."""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import IPv4Network, ip_network
from typing import Any

from .text import as_list

# The special-purpose ranges of RFC 6890 that are not routed on the internet, and multicast
_RESERVED = """0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.2.0/24
    192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3"""


def is_refused(cidr: str) -> bool:
    """Whether EKS refuses a range: a private, reserved or IPv6 one. Another rule reports text that is no range."""
    try:
        network = ip_network(cidr)
    except ValueError:
        return False
    return not isinstance(network, IPv4Network) or any(network.subnet_of(IPv4Network(one)) for one in _RESERVED.split())


def endpoint_ranges(operator_cidrs: Any, setting: Any = "auto") -> Any:
    """The ranges of lambdafs_eks_endpoint_cidrs. `auto` is all addresses only if the operators name none."""
    if as_list(setting) != ["auto"]:
        return as_list(setting)
    cidrs = as_list(operator_cidrs)
    if not cidrs:
        return ["0.0.0.0/0"]
    return [cidr for cidr in cidrs if not is_refused(cidr)] if isinstance(cidrs, Sequence) else []


def public_endpoint_problem(cidrs: Sequence[str]) -> str:
    """Why the public endpoint cannot have these ranges, or an empty string. EKS takes no range for all addresses."""
    if not cidrs:
        return (
            "lambdafs_eks_endpoint_cidrs is empty, as by default if lambdafs_operator_cidrs has no public range; "
            "expected the public address of the control node; set it, or set lambdafs_eks_endpoint_public to false "
            "if the control node is in the VPC or has a VPN to it"
        )
    if refused := [cidr for cidr in cidrs if is_refused(cidr)]:
        return (
            f"lambdafs_eks_endpoint_cidrs contains {', '.join(refused)}; expected public IPv4 ranges, because EKS "
            "refuses others; list private ranges in lambdafs_operator_cidrs, which admits them to the private endpoint"
        )
    return ""
