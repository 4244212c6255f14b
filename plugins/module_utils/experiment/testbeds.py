# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells apart the runs of different deployments, machines or server versions, whose labels can be the same."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

_DRIVER = "driver"
_SEPARATOR = ", "
# The titles of the servers whose version is part of a testbed. The NameNodes' image is part of the build
SERVERS = {"ndb": "NDB", "zookeeper": "ZooKeeper"}
_NDB_ARCHIVE = re.compile(r"mysql-cluster-(?:[a-z]+-)?(\d+\.\d+\.\d+)[^/]*$")
_NDB_PACKAGE = re.compile(r"^(\d+\.\d+\.\d+)")


def testbed_of(manifest: Mapping[str, Any]) -> dict[str, str]:
    """What a run's manifest shows about its machines and servers, as far as all runs of a system share it.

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
    versions = {"ndb": _configured_ndb(manifest.get("settings", {})), **(manifest.get("versions") or {})}
    servers = {name: f"{title} {versions[name]}" if versions.get(name) else "" for name, title in SERVERS.items()}
    return {"cluster": manifest.get("cluster") or "", "region": manifest.get("region") or "", _DRIVER: driver} | servers


def _configured_ndb(settings: Mapping[str, Any]) -> str:
    """The version that the settings select, if any. Up to release 0.10.0, a manifest lacks that of the live servers."""
    method, archive = settings.get("ndb_common_install_method", "auto"), settings.get("ndb_common_archive")
    if archive and method in ("auto", "archive"):
        found = _NDB_ARCHIVE.search(str(archive))
    else:  # with auto, preinstalled binaries take precedence over the packages
        found = _NDB_PACKAGE.search(str(settings.get("ndb_common_package_version"))) if method == "package" else None
    return found[1] if found else ""


def testbed_names(runs: Sequence[tuple[str, Mapping[str, str]]]) -> list[str]:
    """For each pair of a system and a testbed, what distinguishes it from the others; empty if nothing does.

    An unknown part differs from nothing. Beside several known values it fits none, so such runs are a series too.
    """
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
