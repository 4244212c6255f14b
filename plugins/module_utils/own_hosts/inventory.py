# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the groups of an inventory that a user has written."""

from __future__ import annotations

from collections.abc import Iterator
from difflib import get_close_matches

from ..common.tiers import ALL
from .settings import Groups

HADOOP_GROUPS = ("driver_lambdafs", "client_lambdafs", "driver_hopsfs", "client_hopsfs", "namenode_hopsfs")
_TIERS = [tier.group for tier in ALL]
_REQUIRED = ("zookeeper", "ndb_mgmd", "ndb_datanode")
# A host has one Hadoop distribution, and a benchmark's leader and follower use the same port and directory
_EXCLUSIVE = (
    *((f"{one}_lambdafs", f"{other}_hopsfs") for one in ("driver", "client") for other in ("driver", "client")),
    ("driver_lambdafs", "namenode_hopsfs"),
    ("client_lambdafs", "namenode_hopsfs"),
    ("driver_lambdafs", "client_lambdafs"),
    ("driver_hopsfs", "client_hopsfs"),
)
_SIMILARITY = 0.85


def tiers_by_host(groups: Groups) -> dict[str, list[str]]:
    """The tiers of each host that has any. The inventory's other hosts are not part of the deployment."""
    found: dict[str, list[str]] = {}
    for tier in _TIERS:
        for host in groups.get(tier, ()):
            found.setdefault(str(host), []).append(tier)
    return found


def group_problems(groups: Groups) -> Iterator[str]:
    """One message for each reason why the groups cannot form a deployment."""
    for name in sorted(set(groups) - set(_TIERS)):
        for tier in get_close_matches(name.lower(), _TIERS, n=1, cutoff=_SIMILARITY):
            if not groups.get(tier):
                yield f"The inventory has a group {name} and no host in {tier}, expected that name: rename the group"
    for tier in _REQUIRED:
        if not groups.get(tier):
            yield f"The inventory has no host in the group {tier}, expected at least one: add it"
    for host, tiers in tiers_by_host(groups).items():
        if host in ("localhost", "127.0.0.1"):
            yield f"{host} is in the group {tiers[0]}, expected it to be the control node only: use another name"
        for one, other in _EXCLUSIVE:
            if one in tiers and other in tiers:
                yield f"{host} is in the groups {one} and {other}, expected at most one of them: use another host"
