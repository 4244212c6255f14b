# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which EBS volumes of a deployment's instances differ from the settings. Nothing here talks to AWS."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ...common.tiers import DATA_DEVICE
from ..compute.instance_plan import Instance, Tier, performance, tier_instances
from .tags import decode

Volume = Mapping[str, Any]


def attached_volumes(instance: Instance, volumes: Sequence[Volume]) -> dict[str, Volume]:
    """The `root` and `data` volumes of an instance, if it has them, each with its `device`."""
    kinds = {instance.get("root_device_name"): "root", DATA_DEVICE: "data"}
    return {
        kinds[attachment["device"]]: {**volume, "device": attachment["device"]}
        for volume in volumes
        for attachment in volume.get("attachments") or []
        if attachment["instance_id"] == instance["id"] and attachment["device"] in kinds
    }


def volume_plan(
    tiers: Sequence[Tier],
    instances: Sequence[Instance],
    volumes: Sequence[Volume],
    tags: Mapping[str, str],
    deferred: Collection[str] = (),
) -> dict[str, Any]:
    """Plan the changes that give the volumes their configured size and performance.

    A volume that is larger than its setting, because of its image or a manual change, is a problem only if the setting
    was lowered.

    Args:
        tiers: as for instance_plan().
        instances: the deployment's instances.
        volumes: the deployment's volumes.
        tags: the tags of the security group, which record the previous settings.
        deferred: the IDs of the volumes that EC2 cannot modify yet. Their file systems do not grow.

    Returns:
        `modify` (`id`, `name`, the `changes` of `size`, `iops` and `throughput`, and the `present` values by the name
        of their setting), `grow` (`id`, `device` and `size_gib` of the volumes whose file system has to grow, by the
        name of their instance), `notes` and `problems`.
    """
    plan: dict[str, Any] = {"modify": [], "grow": {}, "notes": [], "problems": []}
    earlier = decode(tags)
    for tier in tiers:
        found, _problems = tier_instances(tier, instances)
        for instance in (one for index, one in sorted(found.items()) if index < tier["count"]):
            attached = attached_volumes(instance, volumes)
            for kind, volume in attached.items():
                _compare(tier, kind, {**volume, "owner": instance["name"]}, earlier, deferred, plan)
            if tier["data_volume_gib"] and "root" in attached and "data" not in attached:
                plan["notes"].append(
                    f"{instance['name']} has no data volume; lambdafs_{tier['name']}_data_volume_gib applies to new "
                    "VMs only"
                )
    return plan


def _compare(
    tier: Tier, kind: str, volume: Volume, earlier: Mapping[str, Any], deferred: Collection[str], plan: dict[str, Any]
) -> None:
    setting, size = f"lambdafs_{tier['name']}_{kind}_volume_gib", tier[f"{kind}_volume_gib"]
    name = f"{kind} volume of {volume['owner']}"
    if size < min(volume["size"], earlier.get(setting, 0)):
        plan["problems"].append(
            f"{setting} is {size} and the {name} has {volume['size']} GiB, expected at least that size, since EBS "
            f"volumes cannot shrink: set it to {volume['size']} or more."
        )
        return
    changes = {key: value for key, value in performance(tier, kind).items() if volume.get(key) != value}
    if changes and volume["volume_type"] != "gp3":
        plan["notes"].append(f"The {name} is {volume['volume_type']}; IOPS and throughput are set for gp3 only")
        changes = {}
    if size > volume["size"]:
        changes["size"] = size
    if changes:
        present = {setting if key == "size" else f"lambdafs_{kind}_volume_{key}": volume.get(key) for key in changes}
        plan["modify"].append({"id": volume["id"], "name": name, "changes": changes, "present": present})
    # The tag survives a run that is interrupted after resizing the volume and before growing its file system
    if volume["id"] not in deferred and ("size" in changes or volume["tags"].get("FileSystemGrowth") == "pending"):
        grown = {"id": volume["id"], "device": volume["device"], "size_gib": max(size, volume["size"])}
        plan["grow"].setdefault(volume["owner"], []).append(grown)
