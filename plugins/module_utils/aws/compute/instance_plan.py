# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans changes to a deployment's instances from its settings and the EC2 listing.

Makes no AWS calls: tiers, subnets and instances come in as plain data, and a plan goes out.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from ...common.steps import is_forced
from ...common.tiers import DATA_DEVICE

Instance = Mapping[str, Any]
Tier = Mapping[str, Any]

LIVE_STATES = frozenset({"pending", "running", "stopping", "stopped"})
"""States of an instance that is running or can be started."""


def quorum(count: int) -> int:
    """How many of `count` members are a majority."""
    return count // 2 + 1


def root_volume(image: Mapping[str, Any], size: int) -> dict[str, Any]:
    """The block device mapping of the root volume: `size` GiB, or the size of the image's snapshot if larger."""
    return volume(image["root_device_name"], max(size, image.get("root_volume_gib", 0)))


def subnet_of(address: str, subnets: Mapping[str, str]) -> str | None:
    """The id of the subnet whose CIDR holds `address`; `subnets` maps CIDR to id."""
    wanted = ipaddress.ip_address(address)
    return next((key for cidr, key in subnets.items() if wanted in ipaddress.ip_network(cidr)), None)


def tier_instances(tier: Tier, instances: Sequence[Instance]) -> tuple[dict[int, Instance], list[str]]:
    """The live instances of a tier by `Index` tag, and a message for each invalid or duplicate index."""
    found: dict[int, Instance] = {}
    problems = []
    for instance in instances:
        tags = instance["tags"]
        if tags.get("Component") != tier["component"] or instance["state"] not in LIVE_STATES:
            continue
        index = tags.get("Index", "")
        if not index.isdecimal():
            problems.append(
                f"Found {instance['id']} of component {tier['component']} with Index tag {index!r}, expected a "
                "number from 0: set the tag to the number at the end of the VM's name."
            )
        elif int(index) in found:
            problems.append(
                f"Found {_identified(found[int(index)])} and {_identified(instance)} as {tier['name']} {index}, "
                "expected one. Both may hold data. If an Index or Component tag was edited, restore it; if one "
                "instance is a copy, remove its Cluster tag."
            )
        else:
            found[int(index)] = instance
    return found, problems


def _identified(instance: Instance) -> str:
    return f"{instance['id']} ({instance['name']}, {instance.get('private_ip_address')})"


def volume(device: str, size: int) -> dict[str, Any]:
    """A block device mapping: `size` GiB of gp3, encrypted, deleted with the VM."""
    disk = {"volume_size": size, "volume_type": "gp3", "encrypted": True, "delete_on_termination": True}
    return {"device_name": device, "ebs": disk}


def performance(tier: Tier, kind: str) -> dict[str, int]:
    """The `iops` and `throughput` that are set for the `root` or `data` volumes of a tier."""
    return {name: int(value) for name, value in tier.get("performance", {}).get(kind, {}).items() if int(value)}


def _tuned(mapping: Mapping[str, Any], tier: Tier, kind: str) -> dict[str, Any]:
    return {**mapping, "ebs": mapping["ebs"] | performance(tier, kind)}


def wanted_instance(tier: Tier, index: int, subnets: Mapping[str, str]) -> dict[str, Any]:
    """The VM number `index` of a tier: its name, image, address, subnet, volumes and tags."""
    addresses = tier["private_ips"]
    address = addresses[index] if index < len(addresses) else None
    subnet = subnet_of(address, subnets) if address else next(iter(subnets.values()))
    image = tier["images"][index % len(tier["images"])]
    number = index % len(tier["images"]) + 1
    name = tier["vm_name"].format(index=index, type=number)
    return {
        "tier": tier["name"],
        "name": name,
        "index": index,
        "instance_type": tier["instance_type"],
        "image_id": image["id"],
        "private_ip_address": address,
        "subnet_id": subnet,
        "architecture": image.get("architecture", ""),
        "volumes": [
            *([_tuned(root_volume(image, tier["root_volume_gib"]), tier, "root")] if tier["root_volume_gib"] else []),
            *([_tuned(volume(DATA_DEVICE, tier["data_volume_gib"]), tier, "data")] if tier["data_volume_gib"] else []),
        ],
        "tags": {"Name": name, "Component": tier["component"], "Index": str(index)},
    }


def shrink_risk(tier: Tier, present: int, leaving: Sequence[Instance]) -> str | None:
    """Why removing these VMs of a tier needs a confirmation, or None if it does not.

    A ZooKeeper ensemble can shrink as long as a majority remains, because its members leave the ensemble first. Tiers
    that clients or other tiers depend on need the confirmation for every scale-down.
    """
    if not leaving:
        return None
    names = ", ".join(instance["name"] for instance in leaving)
    staying = present - len(leaving)
    if tier["shrink"] == "never_below_quorum" and staying < quorum(present):
        return (
            f"Found {present} {tier['name']} VMs and a count of {tier['count']}: {names} would be terminated, "
            f"which leaves fewer than the {quorum(present)} that a quorum needs"
        )
    if tier["shrink"] == "confirmed":
        return f"Found {present} {tier['name']} VMs and a count of {tier['count']}: {names} would be terminated"
    return None


def shrink_problem(tier: Tier, present: int, leaving: Sequence[Instance], confirmed: bool) -> str | None:
    """The error message if these VMs of a tier must not be removed, or None.

    NDB data nodes are never removed: a node group cannot be dropped while it holds data, and it always holds some.
    """
    if tier["shrink"] == "never" and leaving:
        return (
            f"Found {present} {tier['name']} VMs and a count of {tier['count']}, expected {present} or more, since "
            f"their data cannot be moved to other nodes: set lambdafs_{tier['name']}_count to {present}."
        )
    risk = shrink_risk(tier, present, leaving)
    return f"{risk}: confirm it with -e confirm_shrink=<cluster name>." if risk and not confirmed else None


def moved_addresses(tier: Tier, found: Mapping[int, Instance]) -> list[str]:
    """A line for each live VM whose address is not the one in the settings."""
    problems = []
    for index, address in enumerate(tier["private_ips"][: tier["count"]]):
        instance = found.get(index)
        if instance and instance["private_ip_address"] != address:
            problems.append(
                f"Found {instance['name']} at {instance['private_ip_address']}, expected {address}, but the private "
                f"IP address of a VM cannot change: correct lambdafs_{tier['name']}_private_ips."
            )
    return problems


def _misplaced_addresses(tier: Tier, subnets: Mapping[str, str]) -> list[str]:
    """The ranges of the user's subnets are unknown when the settings are validated."""
    return [
        f"Found {address} in lambdafs_{tier['name']}_private_ips, expected an address in {' or '.join(subnets)}: "
        "correct it, or remove it to let AWS choose."
        for address in tier["private_ips"][: tier["count"]]
        if subnet_of(address, subnets) is None
    ]


def unreserved(
    tier: Tier, subnets: Mapping[str, str], reservations: Sequence[Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """The fixed addresses of a tier's VMs that the deployment has not reserved: `address`, `subnet_id`, `name`.

    Without a reservation, AWS can assign the address of a terminated VM to any VM that requests no specific address.
    """
    reserved = {one["cidr"] for one in reservations}
    wanted = [wanted_instance(tier, index, subnets) for index in range(tier["count"])]
    return [
        {"address": one["private_ip_address"], "subnet_id": one["subnet_id"], "name": one["name"]}
        for one in wanted
        if one["private_ip_address"] and f"{one['private_ip_address']}/32" not in reserved
    ]


def instance_plan(
    tiers: Sequence[Tier],
    instances: Sequence[Instance],
    subnets: Mapping[str, str],
    confirmed: bool,
    reservations: Sequence[Mapping[str, Any]] = (),
) -> dict[str, Any]:
    """Plan the changes that give each tier its VMs.

    Args:
        tiers: dicts with `name`, `component`, `vm_name` (a format of `index` and `type`), `count`,
            `instance_type`, `images` (dicts `id`, `root_device_name`; taken in turn), `private_ips`,
            `root_volume_gib`, `data_volume_gib`, `shrink` (free, never_below_quorum, confirmed or never), and
            optionally `performance` (`iops` and `throughput` below `root` and `data`).
        instances: the deployment's instances: `id`, `name`, `state`, `private_ip_address`, `instance_type`,
            `image_id`, `tags`.
        subnets: CIDR to id of the subnets that VMs may be in; those without an address go to the first.
        confirmed: whether the user confirmed a shrink that needs it.
        reservations: the deployment's subnet CIDR reservations, each with `cidr`.

    Returns:
        `reserve` (unreserved() dicts), `create` (wanted_instance() dicts), `apply` (the same, and the existing VMs if
        a test forces the step), `keep` (names of VMs that exist), `start` (ids of stopped VMs), `retag` (`id`, `tags`),
        `retire` (`id`, `name`, `tier`, `index` of surplus VMs), `resize` (`id`, `name` and the wanted `instance_type`
        of VMs that have another), `stale` (lines on VMs that differ in a way that no run changes without a
        confirmation), `down` (phrases on VMs that should run and do not), `leaving` (ids of VMs that are stopping or
        shutting down), and `problems` (lines: with any of them nothing of the plan may be done).
    """
    keys = ("reserve", "create", "apply", "keep", "start", "retag", "retire", "resize", "stale", "down", "problems")
    plan: dict[str, Any] = {key: [] for key in keys}
    plan["leaving"] = [one["id"] for one in instances if one["state"] in ("stopping", "shutting-down")]
    for tier in tiers:
        found, problems = tier_instances(tier, instances)
        surplus = [found[index] for index in sorted(found) if index >= tier["count"]]
        problem = shrink_problem(tier, len(found), surplus, confirmed)
        plan["reserve"] += unreserved(tier, subnets, reservations)
        plan["problems"] += problems + [problem] * bool(problem) + moved_addresses(tier, found)
        plan["problems"] += _misplaced_addresses(tier, subnets)
        plan["retire"] += [
            {"id": one["id"], "name": one["name"], "tier": tier["name"], "index": int(one["tags"]["Index"])}
            for one in surplus
        ]
        for index in range(tier["count"]):
            wanted = wanted_instance(tier, index, subnets)
            if index not in found:
                plan["create"].append(wanted)
                plan["down"].append(f"{wanted['name']} does not exist")
            else:
                _compare(wanted, found[index], plan)
            # ec2_instance would change the type without a confirmation
            if index not in found or (is_forced() and found[index]["instance_type"] == wanted["instance_type"]):
                plan["apply"].append(wanted)
    return plan


def _compare(wanted: Mapping[str, Any], instance: Instance, plan: dict[str, Any]) -> None:
    """Add to `plan` the differences between the existing `instance` and the wanted one."""
    plan["keep"].append(wanted["name"])
    if instance["state"] in ("stopped", "stopping"):
        plan["start"].append(instance["id"])
        plan["down"].append(f"{wanted['name']} ({instance['id']}) is {instance['state']}")
    missing = {key: value for key, value in wanted["tags"].items() if instance["tags"].get(key) != value}
    if missing:
        plan["retag"].append({"id": instance["id"], "tags": missing})
    if wanted["image_id"] not in ("", instance["image_id"]):
        plan["stale"].append(
            f"{instance['name']} keeps its image {instance['image_id']}; {wanted['image_id']} applies to new VMs only"
        )
    if instance["instance_type"] != wanted["instance_type"]:
        _plan_resize(wanted, instance, plan)


def _plan_resize(wanted: Mapping[str, Any], instance: Instance, plan: dict[str, Any]) -> None:
    found = f"{instance['name']} has instance type {instance['instance_type']}, expected {wanted['instance_type']}"
    if wanted["architecture"] and instance.get("architecture", wanted["architecture"]) != wanted["architecture"]:
        plan["problems"].append(
            f"{found}, which cannot boot its {instance['architecture']} image: set "
            f"lambdafs_{wanted['tier']}_instance_type to a type for {instance['architecture']}."
        )
        return
    plan["resize"].append({"id": instance["id"], "name": wanted["name"], "instance_type": wanted["instance_type"]})
    plan["stale"].append(f"{found}; -e confirm_resize=<cluster name> changes it in place, one VM at a time")
