# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides whether the inventory has to be refreshed."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any


def inventory_is_current(
    instances: Iterable[Mapping[str, Any]], hosts: Iterable[str], hostvars: Mapping[str, Any]
) -> bool:
    """Return whether instances are running and `hosts` are exactly those, with the same public IP addresses."""
    running = [(vm["id"], vm.get("public_ip_address", "")) for vm in instances if vm["state"] in {"pending", "running"}]
    known = [(vm.get("instance_id", ""), vm.get("public_ip_address", "")) for vm in (hostvars[host] for host in hosts)]
    return bool(running) and sorted(running) == sorted(known)
