# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts count as down in a playbook, because site.yml has not set them up and the playbook works without them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ..common.tiers import ALL, NDB_GROUPS
from .plan import Plan

_EVERY_TIER = frozenset(tier.group for tier in ALL)
_SERVERS = frozenset({"zookeeper", *NDB_GROUPS})
# Other playbooks need every tier, or would configure a part of a new host
_NEEDED = {
    "backup": frozenset[str](),
    "export_software": frozenset({"driver_lambdafs", "driver_hopsfs"}),
    "monitoring": frozenset({"ndb_sql"}),
    "restore": _SERVERS | {"namenode_hopsfs"},
    "rolling_restart": _SERVERS,
}


def needed_tiers(playbook: str, tags: Collection[str], benchmark_system: str) -> frozenset[str]:
    """The tiers whose hosts must all be set up for a run with these --tags."""
    if playbook == "benchmark":
        return _SERVERS | {tier for tier in _EVERY_TIER if tier.endswith(f"_{benchmark_system}")}
    if playbook == "restore" and "drill" in tags:
        return frozenset(NDB_GROUPS)
    if playbook in ("rolling_restart", "verify") and tags and set(tags) <= {"zookeeper", "ndb"}:
        return frozenset(tier.group for tier in ALL if tier.tag in tags)
    return _NEEDED.get(playbook, _EVERY_TIER)


def down_tiers(plan: Plan, needed: Collection[str]) -> dict[str, list[str]]:
    """The new tiers of each host that has only such that are not needed. Empty before any server is set up."""
    new = {name: plan.new_tiers(name) for name in plan.running_tiers}
    if not any(_SERVERS.intersection(tiers).difference(new[name]) for name, tiers in plan.running_tiers.items()):
        return {}
    return {name: tiers for name, tiers in new.items() if tiers and set(tiers).isdisjoint(needed)}


def without(plan: Plan, down: Mapping[str, Sequence[str]]) -> Plan:
    """The plan of an inventory that does not list these hosts in these tiers."""
    groups = {
        group: [name for name in hosts if group not in down.get(name, ())] for group, hosts in plan.groups.items()
    }
    listed = {name for tier in _EVERY_TIER for name in groups.get(tier, ())}
    found = {name: one for name, one in plan.found.items() if name in listed}
    return replace(plan, groups=groups, found=found) if down else plan
