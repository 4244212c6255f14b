# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the address with which each of the user's own machines takes part in the cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from ipaddress import IPv4Network, ip_address
from itertools import chain
from typing import Any

from ..common.addresses import is_public

Found = Mapping[str, Any]
"""The result of _own_host_info."""

_EVERY_ADDRESS = "0.0.0.0/0"


def parse_subnet(text: str) -> IPv4Network | None:
    """The value of lambdafs_subnet, which may be a host's address as `ip address` prints it; None if it is empty.

    Raises:
        ValueError: it is no IPv4 network.
    """
    if not (text := text.strip()):
        return None
    try:
        return IPv4Network(text if "/" in text else "", strict=False)
    except ValueError:
        raise ValueError(
            f"lambdafs_subnet is {text!r}, expected an IPv4 network such as 10.10.1.0/24: correct it"
        ) from None


def select_address(found: Found, subnet: IPv4Network | None, earlier: str, peers: Collection[str]) -> str:
    """The host's address in the subnet, or an empty string.

    Args:
        found: what the host reports.
        subnet: lambdafs_subnet.
        earlier: its recorded address, which it keeps.
        peers: the recorded addresses of all hosts, whose network a new host joins.
    """
    joined = (
        address
        for network, address in _attached(found).items()
        if any(ip_address(peer) in network for peer in peers if peer)
    )
    # Lazy, so that only a new host reads the peers
    candidates = chain([earlier], joined, found["likely_addresses"], found["addresses"])
    usable = (one for one in candidates if one in found["addresses"])
    return next((one for one in usable if subnet is None or ip_address(one) in subnet), "")


def public_network_problems(found: Mapping[str, Found], selected: Mapping[str, str]) -> Iterator[str]:
    """A message if a new deployment would use public addresses although its hosts share a private network.

    Args:
        found: what each host reports.
        selected: the address of each host for which no setting names one.
    """
    public = {name: address for name, address in selected.items() if is_public(address)}
    if public and (private := _shared_private_networks(found)):
        name, address = min(public.items())
        yield (
            f"SSH reaches {name} at the public address {address}, and the hosts also share the private network "
            f"{' and '.join(private)}; expected a setting that selects the cluster's network: set lambdafs_subnet to "
            f"{private[0]}. To use the public addresses instead, set it to {_EVERY_ADDRESS}"
        )


def _attached(found: Found) -> dict[IPv4Network, str]:
    """The host's address in each network that it reaches without a router."""
    networks = map(IPv4Network, found["networks"])
    return {network: one for network in networks for one in found["addresses"] if ip_address(one) in network}


def _shared_private_networks(found: Mapping[str, Found]) -> list[str]:
    """A bridge such as Docker's is not shared: every host has the same address on it."""
    attached = [_attached(one) for one in found.values()]
    return [
        str(network)
        for network in sorted(attached[0])
        if not (is_public(attached[0][network]) or network.is_link_local)
        and all(network in one for one in attached)
        and len({one[network] for one in attached}) == len(attached)
    ]
