# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derives from the settings which instances the preflight checks and which resources it prices. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...common.tiers import ALL, SCALED
from ..compute.tier_settings import Settings, number, settings_of

_NODE_GROUPS = ("core", "invoker")


def tier_plan(settings: Settings, context: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `tiers` for _aws_preflight_info and the `billed` resources for aws_planned_costs.

    Args:
        settings: the tiers' lambdafs_* variables by name. Numbers may be strings.
        context: the booleans `eks`, `eks_extended_support`, `is_private`, `nat_gateway` and `spot`; `datanode_amis`
            and `datanode_memory_mib`; the IDs of the `published_images` and the selected `images` by tier; and the
            inventory's `groups`.
    """
    return {"tiers": _tiers(settings, context), "billed": _billed(settings, context)}


def _tiers(settings: Settings, context: Mapping[str, Any]) -> list[dict[str, Any]]:
    tiers = []
    for tier in ALL:
        own = settings_of(tier.setting, settings)
        count = _count(own["count"], context["groups"].get(tier.group, []))
        if tier.setting == "ndb_datanode":
            parts = _data_nodes(count, context["datanode_amis"], context["datanode_memory_mib"])
        else:
            parts = [{"name": tier.images[0], "count": count, "image_id": own["ami"]}]
        tiers += [
            {
                **part,
                "instance_type": own["instance_type"],
                "published_image_id": context["published_images"].get(part["name"], ""),
                "spot": context["spot"] and tier in SCALED,
            }
            for part in parts
        ]
    for group in _NODE_GROUPS:
        own = settings_of(f"eks_{group}", settings)
        count = number(own["count"]) if context["eks"] else 0
        types = {"instance_type": own["instance_type"], "ami_type": own.get("ami_type", "")}
        tiers.append({"name": f"eks_{group}", "count": count, "managed": True, **types})
    return tiers


def _count(setting: Any, hosts: Sequence[str]) -> int:
    """Return the number of a tier's instances. An Auto Scaling group without a count keeps its size."""
    return len(hosts) if setting == "" else number(setting)


def _data_nodes(count: int, amis: Sequence[str], memory_mib: int) -> list[dict[str, Any]]:
    """Split the data nodes between their two images: the first half uses type 1, the rest type 2."""
    first, last = (amis[0], amis[-1]) if amis else ("", "")
    return [
        {"name": "ndb_datanode_type1", "count": count // 2, "image_id": first, "memory_mib": memory_mib},
        {"name": "ndb_datanode_type2", "count": count - count // 2, "image_id": last, "memory_mib": memory_mib},
    ]


def _billed(settings: Settings, context: Mapping[str, Any]) -> list[dict[str, Any]]:
    billed = []
    for tier in ALL:
        own = settings_of(tier.setting, settings)
        image_gib = number(context["images"].get(tier.images[0], {}).get("root_volume_gib"))
        billed.append(
            {
                "name": tier.title,
                "count": _count(own["count"], context["groups"].get(tier.group, [])),
                "instance_type": own["instance_type"],
                "volume_gib": max(number(own["root_volume_gib"]), image_gib) + number(own.get("data_volume_gib")),
                "public_address": int(not context.get("is_private")),
                "spot": context["spot"] and tier in SCALED,
            }
        )
    gateways = int(context["nat_gateway"])
    billed.append({"name": "network", "nat_gateways": gateways, "public_address": gateways})
    if context["eks"]:
        extended = int(context["eks_extended_support"])
        billed.append({"name": "EKS", "eks_clusters": 1, "eks_extended_supports": extended, "load_balancers": 1})
        for group in _NODE_GROUPS:
            own = settings_of(f"eks_{group}", settings)
            billed.append(
                {
                    "name": f"EKS {group}-nodes",
                    "count": number(own["count"]),
                    "instance_type": own["instance_type"],
                    "volume_gib": number(own["disk_gib"]),
                }
            )
    return billed
