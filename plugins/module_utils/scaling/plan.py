# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans changes to launch templates and Auto Scaling groups from the settings and the AWS listing.

Makes no AWS calls: tiers, templates and groups come in as plain data, and a plan goes out.
"""

from __future__ import annotations

import base64
from collections.abc import Mapping, Sequence
from typing import Any

from ..aws.compute.instance_plan import root_volume
from ..aws.tags.plan import updated
from ..common.spot import MARKET, SPOT_REQUEST, has_own_spot_options
from ..common.steps import is_forced
from ..vms.operator_keys import marked_keys, operator_user_data

Resource = Mapping[str, Any]
Tier = Mapping[str, Any]
Found = Mapping[str, Sequence[Resource]]

LEAVING_STATES = ("Terminating", "Terminated", "Detach")
"""Prefixes of the lifecycle states of instances that are leaving a group."""

REFRESHING_STATES = frozenset({"Pending", "InProgress", "Cancelling", "RollbackInProgress", "Baking"})
"""States of an instance refresh that is in progress."""

STOPPED_TAG = "SizeBeforeStop"
"""Tag of a group that stop.yml scaled to zero, with its previous minimum and desired capacity."""

REBALANCING = "AZRebalance"
"""The process of Auto Scaling that replaces a healthy VM to even out the Availability Zones. It is suspended."""

KEPT = ("health_check_type", "default_cooldown", "termination_policies")
"""Settings that an update must send but that are not managed here, so a group keeps its current values."""


def template_data(tier: Tier, network: Mapping[str, Any], tags: Mapping[str, str]) -> dict[str, Any]:
    """The content of a tier's launch template, as arguments of the ec2_launch_template module.

    Args:
        tier: see scaling_plan.
        network: see scaling_plan.
        tags: tags of the instances and their volumes, without Component.
    """
    tagged = {**tags, "Component": tier["component"]}
    keys = operator_user_data(network.get("operator_keys", ()))
    return {
        **({"user_data": base64.b64encode(keys.encode()).decode()} if keys else {}),
        **(SPOT_REQUEST if tier.get("spot") else {}),
        "image_id": tier["image"]["id"],
        "instance_type": tier["instance_type"],
        "key_name": network["key_name"],
        "network_interfaces": [
            {
                "device_index": 0,
                "associate_public_ip_address": not network.get("is_private"),
                "delete_on_termination": True,
                "groups": [network["security_group"]],
            }
        ],
        "block_device_mappings": [root_volume(tier["image"], tier["root_volume_gib"])],
        "metadata_options": {"http_endpoint": "enabled", "http_tokens": "required"},
        "tag_specifications": [{"resource_type": kind, "tags": tagged} for kind in ("instance", "volume")],
    }


def comparable(data: Mapping[str, Any]) -> dict[str, Any]:
    """A template's data with its tags by resource type, in place of the lists that AWS and the module have."""
    specifications = {
        entry["resource_type"]: entry["tags"]
        if isinstance(entry["tags"], Mapping)
        else {tag["key"]: tag["value"] for tag in entry["tags"]}
        for entry in data.get("tag_specifications", [])
    }
    return {**data, "tag_specifications": specifications}


def differences(wanted: Any, live: Any, path: str = "") -> list[str]:
    """A description of each wanted value that differs. Additional live values are ignored.

    Args:
        wanted: a value, a list whose every element is wanted, or a dict whose every key is wanted.
        live: the current value, or None if it is unset.
        path: the path of the value, for the description.
    """
    if isinstance(wanted, Mapping):
        there = live if isinstance(live, Mapping) else {}
        return [
            text
            for key, value in wanted.items()
            for text in differences(value, there.get(key), f"{path}.{key}" if path else key)
        ]
    if isinstance(wanted, list) and isinstance(live, list) and len(wanted) == len(live):
        return [
            text
            for index, (value, other) in enumerate(zip(wanted, live, strict=True))
            for text in differences(value, other, path if len(wanted) == 1 else f"{path}.{index}")
        ]
    return [] if wanted == live else [f"{path} changes from {'unset' if live is None else live} to {wanted}"]


def is_leaving(member: Resource) -> bool:
    """Whether an instance is leaving its group."""
    return bool(member["lifecycle_state"].startswith(LEAVING_STATES))


def launched_by(group_or_member: Resource) -> tuple[str, str]:
    """Id and version of the launch template that a group, or a member of it, has; empty where it has none."""
    template = group_or_member.get("launch_template") or {}
    return template.get("launch_template_id", ""), str(template.get("version", ""))


def old_members(group: Resource, current: tuple[str, str]) -> list[Resource]:
    """The members not launched from `current`, a template's ID and version. Leaving members are skipped."""
    return [
        member for member in group.get("instances", []) if not is_leaving(member) and launched_by(member) != current
    ]


def missing_tags(resource: Resource, tags: Mapping[str, str]) -> dict[str, str]:
    """The tags that a resource lacks or has with a different value."""
    return {key: value for key, value in tags.items() if resource["tags"].get(key) != value}


def size_problems(tier: Tier, group: Resource | None) -> list[str]:
    """A message for each invalid size of a tier's group.

    Args:
        tier: see scaling_plan.
        group: the group as AWS lists it, or None if it does not exist yet.
    """
    count, setting = tier["count"], f"lambdafs_{tier['setting']}"
    if count and int(count) > tier["max_count"]:
        return [
            f"Found {setting}_count {count}, expected {tier['max_count']} or less: correct it, or raise "
            f"{setting}_max_count."
        ]
    if group is None:
        return []
    if not count and group["desired_capacity"] > tier["max_count"]:
        return [
            f"Found group {tier['group']} with {group['desired_capacity']} VMs and {setting}_max_count "
            f"{tier['max_count']}, expected at least the group's size: raise it, or set {setting}_count to scale the "
            "group down."
        ]
    size = int(count) if count else group["desired_capacity"]
    if size < group["min_size"]:
        return [
            f"Found {setting}_count {count} and group {tier['group']} with a minimum of {group['min_size']}, expected "
            "at least the minimum: raise the count, or lower the group's minimum, which was set manually."
        ]
    if tier["max_count"] < group["min_size"]:
        return [
            f"Found {setting}_max_count {tier['max_count']} and group {tier['group']} with a minimum of "
            f"{group['min_size']}, expected at least the minimum: raise it, or lower the group's minimum."
        ]
    return []


def taken_problems(tier: Tier, taken: Sequence[Resource]) -> list[str]:
    """A line for a foreign template or group that has the tier's name."""
    return [
        f"Found {one['kind']} {one['name']} with the tags {one['tags']}, expected the name to be unused or to belong "
        "to this deployment: delete or rename it, or choose another lambdafs_cluster_name."
        for one in taken
        if (one["kind"], one["name"]) in (("launch template", tier["template"]), ("auto-scaling group", tier["group"]))
    ]


def size_before_stop(group: Resource) -> tuple[int, int] | None:
    """The minimum and desired capacity of a group before it was stopped, or None if it is not stopped."""
    sizes = [int(number) for number in group["tags"].get(STOPPED_TAG, "").split()]
    return (sizes[0], sizes[1]) if sizes and group["max_size"] == 0 else None


def kept_settings(group: Resource) -> dict[str, Any]:
    """The arguments that keep the autoscaling_group module from resetting a group's unmanaged settings."""
    kept = {key: group[key] for key in KEPT if key in group}
    if "health_check_grace_period" in group:
        kept["health_check_period"] = group["health_check_grace_period"]
    kept["suspend_processes"] = [one["process_name"] for one in group.get("suspended_processes", [])]
    metrics = [one["metric"] for one in group.get("enabled_metrics", [])]
    return kept | ({"metrics_collection": True, "metrics_list": metrics} if metrics else {})


def scaling_stop(groups: Sequence[Resource]) -> dict[str, Any]:
    """A plan, like that of scaling_plan, that scales groups to zero and records their sizes in a tag.

    With a maximum size of 0, nothing else can launch instances. The next scaling_plan restores the sizes.
    """
    running = {group["auto_scaling_group_name"]: group for group in groups if group["desired_capacity"] > 0}
    return {
        "changes": [f"{name}: scale to zero until start.yml or site.yml runs" for name in running],
        "groups": [
            {
                "name": name,
                "template": group["launch_template"]["launch_template_name"],
                "min_size": 0,
                "max_size": 0,
                "desired_capacity": 0,
                "subnets": subnets_of(group),
                "tags": [
                    {STOPPED_TAG: f"{group['min_size']} {group['desired_capacity']}", "propagate_at_launch": False}
                ],
                "kept": kept_settings(group),
            }
            for name, group in running.items()
        ],
        "wait": [group["auto_scaling_group_name"] for group in groups if waited_for(group, 0)],
        "members": 0,
        **{key: [] for key in ("templates", "retag", "stale", "skipped")},
    }


def subnets_of(group: Resource) -> list[str]:
    """Ids of a group's subnets."""
    return [subnet for subnet in (group.get("vpc_zone_identifier") or "").split(",") if subnet]


def group_settings(tier: Tier, group: Resource | None, subnets: Sequence[str]) -> dict[str, Any]:
    """The arguments for the autoscaling_group module: sizes, subnets, and the settings that the group keeps."""
    kept = kept_settings(group) if group else {}
    suspended = {*kept.get("suspend_processes", ()), REBALANCING}
    if group and group.get("instances") and not set(subnets_of(group)) <= set(subnets):
        suspended.remove(REBALANCING)  # it moves the VMs out of the zone that the user has removed
    wanted: dict[str, Any] = {
        "name": tier["group"],
        "template": tier["template"],
        "min_size": group["min_size"] if group else 0,
        "max_size": tier["max_count"],
        "subnets": list(subnets),
        "kept": kept | {"suspend_processes": sorted(suspended)},
    }
    before = size_before_stop(group) if group else None
    if tier["count"] or group is None:
        wanted["desired_capacity"] = int(tier["count"] or 0)
    elif before:
        wanted["desired_capacity"] = min(before[1], tier["max_count"])
    if before:
        wanted["min_size"] = min(before[0], wanted["desired_capacity"])
    return wanted


def group_lines(
    wanted: Mapping[str, Any], group: Resource | None, current: tuple[str, str] | None, tags: Mapping[str, str]
) -> list[str]:
    """A line for each planned change to a group.

    Args:
        wanted: the result of group_settings.
        group: the group as AWS lists it, or None if it does not exist yet.
        current: ID and version of the template to launch from, or None if the version does not exist yet.
        tags: tags that the group must have.
    """
    name = wanted["name"]
    if group is None:
        return [f"{name}: create the Auto Scaling group with {wanted['desired_capacity']} VMs"]
    lines = [
        f"{name}: {key} changes from {group[key]} to {wanted[key]}"
        for key in ("desired_capacity", "min_size", "max_size")
        if key in wanted and group[key] != wanted[key]
    ]
    subnets = subnets_of(group)
    if set(subnets) != set(wanted["subnets"]):
        lines.append(f"{name}: subnets change from {', '.join(subnets)} to {', '.join(wanted['subnets'])}")
    if current is None or launched_by(group) != current:
        version = "a new version" if current is None else f"version {current[1]}"
        lines.append(f"{name}: use {version} of {wanted['template']}")
    if REBALANCING in {*wanted["kept"]["suspend_processes"]} - {*kept_settings(group)["suspend_processes"]}:
        lines.append(f"{name}: suspend {REBALANCING}, which would replace healthy VMs")
    missing = missing_tags(group, tags)
    return lines + [f"{name}: set the tags {missing}"] * bool(missing)


def stale_lines(tier: Tier, group: Resource, current: tuple[str, str] | None, members: Sequence[Resource]) -> list[str]:
    """A line for each member that an older template launched."""
    now = "a new version" if current is None else f"version {current[1]}"
    lines = []
    for member in members:
        template, version = launched_by(member)
        is_own = current is None or template == current[0]
        previous = f"version {version}" if template and is_own else template or "no template"
        lines.append(
            f"{member['instance_id']} of {group['auto_scaling_group_name']} was launched from {previous} of "
            f"{tier['template']}, new VMs use {now}; it is kept: add {tier['name']} to aws_scaling_refresh to replace "
            "it"
        )
    return lines


def scaling_plan(
    tiers: Sequence[Tier], found: Found, network: Mapping[str, Any], tags: Mapping[str, str]
) -> dict[str, Any]:
    """Plan the changes that give each tier its launch template and its Auto Scaling group.

    A tier without an image can only shrink. If it keeps its size, it has a line in `skipped`.

    Args:
        tiers: dicts with `name`, `component`, `setting` (what its settings begin with, after lambdafs_), `template`
            and `group` (their names), `count` (a number as text; empty to keep the group's), `max_count`,
            `instance_type`, `image` (dict with `id` and `root_device_name`), `root_volume_gib`, and optionally
            `refresh` (whether its VMs are to be replaced) and `spot` (whether new VMs are Spot Instances).
        found: `launch_templates` (each with `latest`, the data of its latest version), `auto_scaling_groups`, and
            `taken` (`kind`, `name`, `tags` of foreign resources that have one of the names).
        network: `subnets` (ids), `security_group` (id), `key_name`, and optionally `is_private`, `operator_keys` and
            `removed_tags`, the names of tags that the deployment no longer has.
        tags: tags of everything of the deployment.

    Returns:
        `templates` (`name`, `data`, `tags`, and `source_version` unless the version inherits from the latest: to
        create, or to get a version), `groups` (group_settings() dicts with
        `tags`: to create or update), `retag` (`id`, `tags`), `changes` (a line for each change), `stale` (a line
        for each VM that an older template launched), `refresh` (tier to group of those), `present` (tier to group of
        the groups that exist), `wait` (names of the groups whose VMs will come or go), `members` (number of VMs in
        the groups now), `skipped` (lines), and `problems` (lines: with any of them nothing of the plan may be done).
    """
    plan: dict[str, Any] = {
        key: [] for key in ("templates", "groups", "retag", "changes", "stale", "wait", "skipped", "problems")
    }
    plan |= {"refresh": {}, "present": {}, "members": 0}
    templates = {one["launch_template_name"]: one for one in found["launch_templates"]}
    groups = {one["auto_scaling_group_name"]: one for one in found["auto_scaling_groups"]}
    plan["problems"] += _user_data_problems(templates, network.get("operator_keys", ()))[:1]
    for tier in tiers:
        plan["problems"] += taken_problems(tier, found["taken"])
        _plan_tier(plan, tier, templates.get(tier["template"]), groups.get(tier["group"]), network, tags)
    return plan


def _user_data_problems(templates: Mapping[str, Resource], keys: Sequence[str]) -> list[str]:
    """Reject a run that would leave the operators' keys unmaintained, or replace other user data with them."""
    problems = []
    for name, template in templates.items():
        text = base64.b64decode(template["latest"].get("user_data", "")).decode(errors="replace")
        found = marked_keys(text)
        if found and not keys:
            problems.append(
                f"Found the SSH keys of {len(found)} operators in launch template {name}, expected them in "
                "lambdafs_operator_keys, which is empty: set it to those that keep their access, at least your own. "
                f"They are: {', '.join(found)}"
            )
        elif keys and text != operator_user_data(found):
            problems.append(
                f"Found user data in launch template {name} that someone else has added, expected none, because "
                "lambdafs_operator_keys would replace it: create a version without it."
            )
    return problems


def _plan_tier(
    plan: dict[str, Any],
    tier: Tier,
    template: Resource | None,
    group: Resource | None,
    network: Mapping[str, Any],
    tags: Mapping[str, str],
) -> None:
    """Add to `plan` what one tier needs."""
    if group is not None and group.get("state"):
        plan["problems"].append(
            f"Found group {tier['group']} in state {group['state']}, expected it to be active or absent: run again "
            "when it has been deleted."
        )
        return
    plan["problems"] += size_problems(tier, group)
    if group is not None:
        plan["present"][tier["name"]] = tier["group"]
        plan["members"] += len(group.get("instances", []))
    if not tier["image"]["id"]:
        _plan_without_image(plan, tier, group)
        return
    own_tags = {**tags, "Component": tier["component"]}
    current = _plan_template(plan, tier, template, template_data(tier, network, tags), own_tags, network)
    wanted = group_settings(tier, group, network["subnets"])
    lines = group_lines(wanted, group, current, own_tags)
    if lines or is_forced():
        # The launch template gives VMs and volumes their tags
        group_tags = [{key: value, "propagate_at_launch": False} for key, value in own_tags.items()]
        plan["groups"].append({**wanted, "tags": group_tags})
        plan["changes"] += lines
    if _unsettled_size(group, wanted.get("desired_capacity")):
        plan["wait"].append(tier["group"])
    if group is not None:
        old = old_members(group, current or ("", ""))
        plan["stale"] += stale_lines(tier, group, current, old)
        if old:
            plan["refresh"][tier["name"]] = tier["group"]


def _plan_without_image(plan: dict[str, Any], tier: Tier, group: Resource | None) -> None:
    """Add to `plan` what is possible without launching a VM."""
    found, advice = f"{tier['name']}: found no AMI", f"set lambdafs_{tier['setting']}_ami"
    size: int = group["desired_capacity"] if group else 0
    wanted = group_settings(tier, group, subnets_of(group or {}))
    desired = wanted.get("desired_capacity", size)
    if desired > size or (desired and tier.get("refresh")):
        plan["problems"].append(
            f"{found}, expected one for new VMs of {tier['group']}: {advice}, or lambdafs_{tier['setting']}_count=0."
        )
    elif group and desired < size:
        plan["groups"].append({**wanted, "tags": []})
        plan["changes"] += group_lines(wanted, group, launched_by(group), {})
        plan["wait"].append(tier["group"])
    else:
        plan["skipped"].append(f"{found}, so its Auto Scaling group is left unchanged: {advice}")


def _plan_template(
    plan: dict[str, Any],
    tier: Tier,
    template: Resource | None,
    data: dict[str, Any],
    tags: Mapping[str, str],
    network: Mapping[str, Any],
) -> tuple[str, str] | None:
    """Add a tier's template changes to `plan`. Return its ID and version, or None if a new version is needed."""
    entry = {"name": tier["template"], "data": data, "tags": tags}
    if template is None:
        plan["templates"].append(entry)
        plan["changes"].append(f"{tier['template']}: create the launch template with {data['image_id']}")
        return None
    missing = missing_tags(template, tags)
    if missing:
        plan["retag"].append({"id": template["id"], "tags": missing})
        plan["changes"].append(f"{tier['template']}: set the tags {missing}")
    live = comparable(template["latest"])
    texts = _merge_tags(data, live["tag_specifications"], network.get("removed_tags", ()))
    if "user_data" in data and data["user_data"] == live.get("user_data"):
        # Its key pair is one of the same operators', so another operator's would change nothing
        data["key_name"] = live.get("key_name", data["key_name"])
    elif "user_data" in data:
        texts.append("new VMs get the keys in lambdafs_operator_keys")
    texts += _plan_market(plan, entry, live)
    compared = {key: value for key, value in comparable(data).items() if key not in ("user_data", MARKET)}
    texts += differences(compared, live)
    if texts or is_forced():
        plan["templates"].append(entry)
        plan["changes"] += [f"{tier['template']}: {text}" for text in texts]
    return None if texts else (template["id"], str(template["latest_version_number"]))


def _plan_market(plan: dict[str, Any], entry: dict[str, Any], live: Mapping[str, Any]) -> list[str]:
    """Plan a template's switch between On-Demand and Spot Instances. Return a line if there is one."""
    if MARKET in entry["data"]:
        return [] if has_own_spot_options(live) else ["new VMs are Spot Instances"]
    if MARKET not in live:
        return []
    by_hand = f"create a version of {entry['name']} without Spot options"
    if not has_own_spot_options(live):
        plan["skipped"].append(
            f"{entry['name']} has Spot options that someone else has added, and keeps them although lambdafs_spot is "
            f"false: for On-Demand Instances, {by_hand}"
        )
        return []
    # A version cannot drop a field of its source version, so this one has no source
    entry["source_version"] = ""
    if added := sorted(key for key in live.keys() - entry["data"].keys() - {MARKET} if live[key]):
        plan["problems"].append(
            f"Found {', '.join(added)} in launch template {entry['name']}, expected only fields of the deployment, "
            f"because lambdafs_spot=false would remove others: {by_hand} in the EC2 console, and run again."
        )
    return ["new VMs are On-Demand Instances"]


def _merge_tags(data: dict[str, Any], live: Mapping[str, Mapping[str, str]], removed: Sequence[str]) -> list[str]:
    """Add the tags that others have put into a template to its next `data`. Return a line for each removed tag."""
    specifications = data["tag_specifications"]
    for one in specifications:
        one["tags"] = updated(live.get(one["resource_type"], {}), one["tags"], removed)
    found = {name for one in specifications for name in live.get(one["resource_type"], {})}
    return [f"new VMs no longer get the tag {name}" for name in removed if name in found]


def _unsettled_size(group: Resource | None, desired: int | None) -> bool:
    """Whether a group differs from its desired capacity. None means its current desired capacity."""
    return bool(desired) if group is None else bool(waited_for(group, desired))


def waited_for(group: Resource, desired: int | None = None, refresh: Resource | None = None) -> str:
    """Why a group is not ready yet, or an empty string if it is ready.

    Args:
        group: the group as AWS lists it.
        desired: the desired number of VMs. Defaults to the group's desired capacity.
        refresh: its latest instance refresh, if it has one.
    """
    size = group["desired_capacity"] if desired is None else desired
    members = group.get("instances", [])
    serving = [one for one in members if one["lifecycle_state"] == "InService" and one["health_status"] == "Healthy"]
    moving = [one for one in members if one not in serving and one["lifecycle_state"] != "Standby"]
    if refresh and refresh["status"] in REFRESHING_STATES:
        return f"an instance refresh at {refresh.get('percentage_complete', 0)} %"
    if len(serving) == size and not moving:
        return ""
    states = ", ".join(f"{one['instance_id']} {one['lifecycle_state']} {one['health_status']}" for one in moving)
    return f"{len(serving)} of {size} VMs in service{'; ' if states else ''}{states}"
