# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The sizing of a deployment that remembers none, derived from its resources. Nothing here talks to AWS."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.module_utils.common.dict_transformations import camel_dict_to_snake_dict

from ...common.spot import has_own_spot_options
from ...common.tiers import FIXED, SCALED, Tier
from ...eks.nodegroup import recorded_disk_size
from ..compute.instance_plan import tier_instances
from ..deployment.kinds import Resource, Resources
from .tags import SIZE, Sizing
from .volume_plan import attached_volumes

KINDS = ("instances", "volumes", "eks_clusters", "eks_nodegroups", "auto_scaling_groups")
_SCALING_GROUPS = {tier.component: tier.setting for tier in SCALED}
_NODE_GROUPS = {"core-nodes": "eks_core", "invoker-nodes": "eks_invoker"}
_SIZES = ("paper", "trial")


def live_sizing(
    resources: Resources, template_of: Callable[[Resource], Mapping[str, Any]], default: Callable[[str, str], Any]
) -> Sizing:
    """The settings that describe these resources; none if the deployment has no instance.

    Args:
        resources: the deployment's resources of KINDS.
        template_of: returns the LaunchTemplateData of an Auto Scaling group.
        default: returns the default of a setting for a size.
    """
    if not resources["instances"]:
        return {}
    parts = {tier.setting: _tier(tier, resources["instances"], resources["volumes"]) for tier in FIXED}
    # The instance with the highest index may be lost, and is then created again
    if parts["zookeeper"]["count"]:
        parts["zookeeper"]["count"] |= 1
    if parts["ndb_datanode"]["count"]:
        parts["ndb_mgmd"]["count"] = parts["ndb_mgmd"]["count"] or 1
    for group in resources["eks_nodegroups"]:
        if group["nodegroup_name"] in _NODE_GROUPS:
            parts[_NODE_GROUPS[group["nodegroup_name"]]] = _node_group(group)
    spot: Sizing = {}
    for group in resources["auto_scaling_groups"]:
        if group["tags"].get("Component") in _SCALING_GROUPS:
            template = template_of(group)
            parts[_SCALING_GROUPS[group["tags"]["Component"]]] = _scaling_group(group, template)
            spot |= {"lambdafs_spot": True} if has_own_spot_options(camel_dict_to_snake_dict(template)) else {}
    found = {f"lambdafs_{part}_{field}": value for part, fields in parts.items() for field, value in fields.items()}
    found = {name: value for name, value in found.items() if value is not None}
    size = max(_SIZES, key=lambda size: sum(str(value) == str(default(name, size)) for name, value in found.items()))
    # Deployments without sizing tags are older than the choice of one zone
    return found | spot | {SIZE: size, "lambdafs_eks": bool(resources["eks_clusters"]), "lambdafs_single_zone": False}


def _tier(tier: Tier, instances: Sequence[Resource], volumes: Sequence[Resource]) -> dict[str, Any]:
    found, _problems = tier_instances({"name": tier.setting, "component": tier.component}, instances)
    if not found:
        return {"count": 0}
    attached = [attached_volumes(instance, volumes) for instance in found.values()]
    return {
        "count": max(found) + 1,
        "instance_type": found[min(found)]["instance_type"],
        "root_volume_gib": min((one["root"]["size"] for one in attached if "root" in one), default=None),
        "data_volume_gib": min(one["data"]["size"] if "data" in one else 0 for one in attached),
    }


def _node_group(group: Resource) -> dict[str, Any]:
    """A stopped group has the size 0, and its maximum is the count that it had unless that was set separately."""
    scaling, requested = group["scaling_config"], group["tags"].get("DesiredSize", "")
    count = (int(requested) if requested.isdecimal() else 0) or scaling["max_size"]
    return {
        "count": count,
        "min_count": scaling["min_size"],
        "max_count": None if scaling["max_size"] == count else scaling["max_size"],
        "instance_type": next(iter(group.get("instance_types") or []), None),
        "disk_gib": group.get("disk_size") or recorded_disk_size(group),
    }


def _scaling_group(group: Resource, template: Mapping[str, Any]) -> dict[str, Any]:
    disks = (mapping.get("Ebs", {}).get("VolumeSize") for mapping in template.get("BlockDeviceMappings") or [])
    return {
        "max_count": group["max_size"] or None,
        "instance_type": template.get("InstanceType"),
        "root_volume_gib": next(disks, None),
    }
