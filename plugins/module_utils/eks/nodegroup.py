# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An EKS managed node group: compares it with the desired state and plans the calls that update it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..common.aws_calls import Call, Item, describe_all, list_all, read, without_empty
from ..common.aws_modules import Result, snake_cased, wanted_tags
from .common import tag_calls
from .ensure import Resource, ensure
from .launches import Launches

Params = Mapping[str, Any]
EFFECTS = ("NO_SCHEDULE", "NO_EXECUTE", "PREFER_NO_SCHEDULE")
# The immutable settings of a node group: the module's option and the API's key
FIXED: Mapping[str, str] = {
    "node_role": "nodeRole",
    "ami_type": "amiType",
    "capacity_type": "capacityType",
    "disk_size": "diskSize",
}
DISK_SIZE_TAG = "DiskSize"


def describe_nodegroup(client: Any, cluster: str, name: str) -> Item | None:
    """Return a node group as EKS describes it, or None when it, or its cluster, does not exist."""
    return read(client, "describe_nodegroup", "nodegroup", clusterName=cluster, nodegroupName=name)


def list_nodegroups(client: Any, params: Params) -> list[Item]:
    """Return the named node groups of a cluster that exist, or all."""
    cluster = params["cluster_name"]
    wanted = params["names"] or list_all(client, "list_nodegroups", "nodegroups", clusterName=cluster)
    return describe_all(lambda name: describe_nodegroup(client, cluster, name), wanted)


def scaling_of(params: Params) -> dict[str, int]:
    """Return the requested sizes, in the format of the API."""
    return without_empty(
        {"minSize": params["min_size"], "maxSize": params["max_size"], "desiredSize": params["desired_size"]}
    )


def taints_of(params: Params) -> list[Item] | None:
    """Return the sorted taints in the format of the API, or None if none are specified."""
    if params["taints"] is None:
        return None
    taints = [without_empty({key: taint[key] for key in ("key", "value", "effect")}) for taint in params["taints"]]
    return sorted(taints, key=taint_key)


def taint_key(taint: Mapping[str, str]) -> tuple[str, str]:
    """Return the identity of a taint, which excludes its value."""
    return taint["key"], taint["effect"]


def remembered(params: Params, tags: Mapping[str, str] | None) -> dict[str, str] | None:
    """Return the tags, including the one that records the last requested desired size."""
    if not params["desired_size_tag"] or params["desired_size"] is None:
        return None if tags is None else dict(tags)
    return {**(tags or {}), params["desired_size_tag"]: str(params["desired_size"])}


def desired_size(params: Params, found: Item) -> int:
    """Return the number of nodes to request.

    The current size is kept if no size is specified. It is also kept if the specified size was already requested
    before, because an autoscaler then chose it, unless it is lower and `restore_size` is set.
    """
    scaling = found["scalingConfig"]
    live = int(scaling["desiredSize"])
    requested = params["desired_size"]
    tag = params["desired_size_tag"]
    kept = requested is None or (bool(tag) and found.get("tags", {}).get(tag) == str(requested))
    if requested is not None and params.get("restore_size"):
        live = max(live, requested)
    least = params["min_size"] if params["min_size"] is not None else scaling["minSize"]
    most = params["max_size"] if params["max_size"] is not None else scaling["maxSize"]
    return int(min(max(live if kept else requested, least), most))


def creation(params: Params) -> dict[str, Any]:
    """Return the arguments that create the node group."""
    template = params.get("launch_template")
    tags = remembered(params, params["tags"])
    if template and params["disk_size"]:
        tags = {**(tags or {}), DISK_SIZE_TAG: str(params["disk_size"])}
    return without_empty(
        {
            "clusterName": params["cluster_name"],
            "nodegroupName": params["name"],
            "nodeRole": params["node_role"],
            "subnets": params["subnets"],
            "scalingConfig": scaling_of(params) or None,
            "instanceTypes": params["instance_types"],
            "amiType": params["ami_type"],
            "capacityType": params["capacity_type"],
            "diskSize": None if template else params["disk_size"],
            "launchTemplate": {"name": template} if template else None,
            "labels": params["labels"],
            "taints": taints_of(params),
            "updateConfig": params["max_unavailable"] and {"maxUnavailable": params["max_unavailable"]},
            "version": params["version"],
            "tags": tags,
        }
    )


def recorded_disk_size(group: Mapping[str, Any]) -> int | None:
    """Return the size in GiB that a node group's launch template gives its volumes, or None if no tag records it."""
    size = (group.get("tags") or {}).get(DISK_SIZE_TAG, "")
    return int(size) if size.isdecimal() else None


def _kept_tags(params: Params, found: Item | None) -> dict[str, str] | None:
    """Return the wanted tags, with the tags in which this module records the desired size and the disk size."""
    tags = remembered(params, params["tags"])
    size = recorded_disk_size(found or {})
    return {**tags, DISK_SIZE_TAG: str(size)} if tags is not None and size else tags


def settings_of(found: Item | None) -> dict[str, Any]:
    """Return the settings of a node group that can be compared."""
    if found is None:
        return {}
    scaling = found.get("scalingConfig", {})
    return {
        **{option: found.get(key) for option, key in FIXED.items()},
        "disk_size": found.get("diskSize") or recorded_disk_size(found),
        "subnets": sorted(found.get("subnets", [])),
        "instance_types": list(found.get("instanceTypes") or []),
        "min_size": scaling.get("minSize"),
        "max_size": scaling.get("maxSize"),
        "desired_size": scaling.get("desiredSize"),
        "labels": dict(found.get("labels") or {}),
        "taints": sorted(found.get("taints") or [], key=taint_key),
        "max_unavailable": (found.get("updateConfig") or {}).get("maxUnavailable"),
        "version": found.get("version"),
        "tags": dict(found.get("tags") or {}),
    }


def wanted_settings(params: Params, found: Item | None) -> dict[str, Any]:
    """Return the desired settings. Unspecified ones keep their current values."""
    before = settings_of(found)
    plain = (*FIXED, "instance_types", "min_size", "max_size", "desired_size", "labels", "max_unavailable", "version")
    requested = without_empty({key: params[key] for key in plain})
    if params["subnets"] is not None:
        requested["subnets"] = sorted(params["subnets"])
    if params["taints"] is not None:
        requested["taints"] = taints_of(params)
    if found is not None:
        requested["desired_size"] = desired_size(params, found)
    requested["tags"] = wanted_tags(before.get("tags", {}), _kept_tags(params, found), params["purge_tags"])
    return {**before, **requested}


def change_problem(params: Params, before: Mapping[str, Any], after: Mapping[str, Any]) -> str | None:
    """Return why a node group cannot reach the desired state, or None."""
    differing = [key for key in (*FIXED, "subnets", "instance_types") if before[key] != after[key]]
    if not differing:
        return None
    there = ", ".join(f"{key} {before[key]}" for key in differing)
    requested = ", ".join(f"{key} {after[key]}" for key in differing)
    return (
        f"node group {params['name']} of EKS cluster {params['cluster_name']} has {there}, which cannot be changed; "
        f"expected {requested}; specify the current values, or delete the node group and run again"
    )


def label_changes(before: Mapping[str, str], after: Mapping[str, str]) -> dict[str, Any]:
    """Return the labels to set and to remove, as EKS takes them; nothing when they are equal."""
    added = {key: value for key, value in after.items() if before.get(key) != value}
    removed = sorted(before.keys() - after.keys())
    return {
        **({"addOrUpdateLabels": added} if added else {}),
        **({"removeLabels": removed} if removed else {}),
    }


def taint_changes(before: list[Item], after: list[Item]) -> dict[str, Any]:
    """Return the taints to set and to remove, as EKS takes them; nothing when they are equal."""
    kept = {taint_key(taint) for taint in after}
    added = [taint for taint in after if taint not in before]
    removed = [taint for taint in before if taint_key(taint) not in kept]
    return {
        **({"addOrUpdateTaints": added} if added else {}),
        **({"removeTaints": removed} if removed else {}),
    }


def changes(found: Item, params: Params) -> list[Call]:
    """Return the calls that bring a node group to the desired state. Raises AnsibleAWSError if that is impossible.

    The tags come last, because one of them records the size and must not be set before the size is requested.
    """
    before = settings_of(found)
    after = wanted_settings(params, found)
    problem = change_problem(params, before, after)
    if problem:
        raise AnsibleAWSError(problem)
    address = {"clusterName": params["cluster_name"], "nodegroupName": params["name"]}
    sizes = {"minSize": after["min_size"], "maxSize": after["max_size"], "desiredSize": after["desired_size"]}
    resized = any(before[key] != after[key] for key in ("min_size", "max_size", "desired_size"))
    labels = label_changes(before["labels"], after["labels"])
    taints = taint_changes(before["taints"], after["taints"])
    update_config_differs = before["max_unavailable"] != after["max_unavailable"]
    configuration = {
        **({"labels": labels} if labels else {}),
        **({"taints": taints} if taints else {}),
        **({"scalingConfig": sizes} if resized else {}),
        **({"updateConfig": {"maxUnavailable": after["max_unavailable"]}} if update_config_differs else {}),
    }
    calls = []
    if configuration:
        calls.append(Call("update_nodegroup_config", {**address, **configuration}, update=True))
    if before["version"] != after["version"]:
        arguments = {**address, "version": after["version"], "force": params["force"]}
        calls.append(Call("update_nodegroup_version", arguments, update=True))
    return calls + tag_calls(found["nodegroupArn"], before["tags"], _kept_tags(params, found), params["purge_tags"])


def _check_launches(launches: Launches, found: Item) -> None:
    if found["status"] in ("CREATING", "UPDATING"):
        group = snake_cased(found) or {}
        if problem := launches.refusal(group, launches.activities(group)):
            raise AnsibleAWSError(problem)


def ensure_nodegroup(
    client: Any, params: Params, check_mode: bool, connect: Callable[[str], Any] | None = None
) -> Result:
    """Create, update or delete a node group, or in check mode report what would change.

    With `connect`, which returns the client of a service, a wait ends as soon as EC2 refuses the group's instances.
    """
    cluster, name = params["cluster_name"], params["name"]
    resource = Resource(
        create_call="create_nodegroup",
        delete_call="delete_nodegroup",
        title=f"node group {name} of EKS cluster {cluster}",
        address={"clusterName": cluster, "nodegroupName": name},
        owner={"name": cluster, "nodegroupName": name},
        describe=lambda: describe_nodegroup(client, cluster, name),
        settings=settings_of,
        wanted=lambda found: wanted_settings(params, found),
        creation=lambda: creation(params),
        changes=lambda found: changes(found, params),
        check=partial(_check_launches, Launches(connect)) if connect else None,
    )
    return ensure(client, resource, params, check_mode)
