# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells private IP addresses from those that others may reach."""

from __future__ import annotations

from ipaddress import ip_address, ip_network

# Python's is_private differs between its versions, and includes ranges that are merely reserved
_PRIVATE = tuple(
    map(
        ip_network,
        (
            *("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16"),
            *("fc00::/7", "fe80::/10", "::1/128"),
        ),
    )
)


def is_public(address: str) -> bool:
    """Whether the text is an IP address outside the ranges for private networks."""
    try:
        parsed = ip_address(address)
    except ValueError:
        return False
    return not any(parsed in network for network in _PRIVATE)
