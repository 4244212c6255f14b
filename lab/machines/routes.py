"""The machine's routes, and the fence around a lab's subnet.

The bridge of a podman network exists only while a container uses it. Without it, packets for a VM that is stopped
would leave the machine by the default route. The fence is a route of last resort that makes them fail at once.
"""

from __future__ import annotations

import json
from typing import Any

from lab import commands

FENCE_METRIC = 4242

Route = dict[str, Any]


def is_fence(route: Route) -> bool:
    """Whether a route is the fence of a lab."""
    return route.get("type") == "unreachable" and route.get("metric") == FENCE_METRIC


def show() -> list[Route]:
    """All IPv4 routes of all tables."""
    routes: list[Route] = json.loads(commands.output("ip", "-json", "-4", "route", "show", "table", "all") or "[]")
    return routes


def fence(subnet: str) -> None:
    """Add the fence around a subnet (CIDR) if there is none."""
    commands.output("ip", "route", "replace", "unreachable", subnet, "metric", str(FENCE_METRIC))


def send_from(source: str, destination: str, device: str) -> None:
    """Use a source address of this machine for connections to one address. The route ends with its device."""
    commands.output("ip", "route", "replace", destination, "dev", device, "src", source)


def unfence(subnet: str) -> None:
    """Remove the fence around a subnet (CIDR) if there is one."""
    if any(is_fence(route) and route.get("dst") == subnet for route in show()):
        commands.output("ip", "route", "del", "unreachable", subnet, "metric", str(FENCE_METRIC))
