# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The address that λFS's client announces to NameNodes, which open their TCP connections to it."""

from __future__ import annotations

import re
import socket
from pathlib import Path

from ..vms.state import read_text

# λFS's client announces the source address of its route to this hard-coded destination.
# Connecting a UDP socket only looks the route up, and sends nothing
_DESTINATION = ("8.8.8.8", 10002)
_ROUTE_UNIT = Path("/etc/systemd/system/lambdafs-client-route.service")


def announced_address() -> str:
    """The source address of the route to the destination. Without a route, Java reports the wildcard address."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.connect_ex(_DESTINATION)
        return str(probe.getsockname()[0])


def routed_address(unit: Path = _ROUTE_UNIT) -> str:
    """The address that the deployment's routing rule is written for; empty if it has none."""
    found = re.search(r" src (\S+)", read_text(unit) or "")
    return found[1] if found else ""


def mismatch(announced: str, address: str) -> str:
    """A message if the client announces another address than the host's in the cluster, otherwise empty."""
    if announced == address:
        return ""
    return (
        f"λFS's client on {address} announces {announced}, the address of its default route, expected {address}; "
        "NameNodes connect to it over another network, or fall back to HTTP: set driver_vm_announce_private_ip to "
        "true, and run site.yml"
    )
