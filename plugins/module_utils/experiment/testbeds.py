# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells apart the runs of different deployments or machines in one directory, whose labels can be the same."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

_DRIVER = "driver"
_SEPARATOR = ", "


def testbed_of(manifest: Mapping[str, Any]) -> dict[str, str]:
    """What a run's manifest shows about its machines, as far as all runs of a system on one deployment share it.

    Clients change with the point, and the labels have the sizes of the servers. An EC2 instance may be replaced by
    one of its type, so only the user's own driver is identified by its name.
    """
    followers = manifest.get("settings", {}).get("benchmark_followers") or []
    drivers = {name: facts for name, facts in manifest.get("vms", {}).items() if name not in followers}
    types = manifest.get("tiers", {}).get(f"driver_{manifest.get('system')}", {}).get("instance_types")
    driver = ""
    if len(drivers) == 1:
        ((name, facts),) = drivers.items()
        driver = f"{_DRIVER} {'+'.join(types) if types else name} with {facts.get('ansible_processor_vcpus')} vCPUs"
    return {"cluster": manifest.get("cluster") or "", "region": manifest.get("region") or "", _DRIVER: driver}


def testbed_names(runs: Sequence[tuple[str, Mapping[str, str]]]) -> list[str]:
    """For each pair of a system and a testbed, what distinguishes it from the others; empty if nothing does."""
    values: dict[tuple[str, str], set[str]] = {}
    # Each file system has its own driver
    keyed = [{(part, system * (part == _DRIVER)): text for part, text in own.items() if text} for system, own in runs]
    for own in keyed:
        for key, text in own.items():
            values.setdefault(key, set()).add(text)
    return [_SEPARATOR.join(text for key, text in own.items() if len(values[key]) > 1) for own in keyed]


def shared_parts(name: str, other: str) -> int:
    """In how many of their parts two results of `testbed_names` agree."""
    return len(set(name.split(_SEPARATOR)) & set(other.split(_SEPARATOR)) - {""})
