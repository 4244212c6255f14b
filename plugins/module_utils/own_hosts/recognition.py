# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the record of each machine of the inventory, whatever has changed about it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any

from ..vms.installed import is_same_deployment
from .record import Host

Found = Mapping[str, Any]


def has_recorded_keys(found: Found, host: Host) -> bool:
    """Whether a machine has an SSH host key of this record. Machines from one image may share their keys."""
    return not set(found["host_keys"]).isdisjoint(host.host_keys)


def has_recorded_address(found: Found, host: Host) -> bool:
    """Whether a machine has the address of this record."""
    return host.address in found["addresses"]


def recorded_names(
    listed: Collection[str], reached: Mapping[str, Found], recorded: Mapping[str, Host], owner: str
) -> dict[str, str]:
    """The name under which each host is recorded. No record serves two hosts.

    A machine with the deployment's mark is recognized by its address or its keys. Any other host takes the place of
    the one with its name or its address.

    Args:
        listed: the hosts of the inventory.
        reached: the result of _own_host_info for those that answered.
        recorded: the hosts of the record.
        owner: the deployment's mark.
    """
    names: dict[str, str] = {}
    free = set(recorded)

    def match(hosts: Collection[str], fits: Callable[[str, str], bool]) -> None:
        for name in sorted(set(hosts) - names.keys()):
            fitting = [name] if name in free and fits(name, name) else [one for one in free if fits(name, one)]
            if len(fitting) == 1:
                names[name] = fitting[0]
                free.remove(fitting[0])

    marked = [name for name, found in reached.items() if is_same_deployment(found["owner"], owner)]
    match(marked, lambda name, one: has_recorded_address(reached[name], recorded[one]))
    match(marked, lambda name, one: has_recorded_keys(reached[name], recorded[one]))
    match(listed, lambda name, one: name == one)
    match(reached, lambda name, one: has_recorded_address(reached[name], recorded[one]))
    return names
