# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds instances that seem to be missing from a deployment because their tags were edited. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .instance_plan import LIVE_STATES, Instance

_PLACE = ("Name", "Component", "Index")


def tag_drift(
    instances: Sequence[Instance],
    members: Sequence[Instance],
    vacant: Sequence[Mapping[str, Any]],
    owner: Mapping[str, str],
) -> dict[str, list[Any]]:
    """The `repairs` (`id`, `tags`, `text`) of instances whose identity is certain, and `problems` for the others.

    `instances` are those of the deployment as they will be listed after the repairs.

    Args:
        instances: the deployment's instances, as aws_deployment_info returns them.
        members: the instances in the deployment's security group, as amazon.aws.ec2_instance_info returns them.
        vacant: the instances that instance_plan() would create.
        owner: the tags Cluster and Project.
    """
    live = [one for one in members if one["state"]["name"] in LIVE_STATES]
    found: dict[str, list[Any]] = {"repairs": [], "problems": []}
    for place in vacant:
        tags = {**owner, **place["tags"]}
        candidates = [one for one in live if _resembles(one, place)]
        edits = [{key: value for key, value in tags.items() if one["tags"].get(key) != value} for one in candidates]
        text = "; ".join(_described(one, edit) for one, edit in zip(candidates, edits, strict=True))
        # The operator's policy does not allow tagging an instance of another project
        if len(candidates) == 1 and len(edits[0].keys() & _PLACE) <= 1 and "Project" not in edits[0]:
            repair = {"id": candidates[0]["instance_id"], "tags": edits[0], "text": f"{place['name']}: {text}"}
            found["repairs"] += [repair] if edits[0] else []
        elif candidates:
            found["problems"].append(
                f"Found no instance with the tags of {place['name']}, but the deployment's security group contains "
                f"{text}. It may hold data, so no replacement is created: restore the tags, or move the instance to "
                "another security group if it does not belong to the deployment."
            )
    return found | {"instances": _with_repairs(instances, members, found["repairs"])}


def _resembles(instance: Instance, place: Mapping[str, Any]) -> bool:
    tags, wanted = instance["tags"], place["tags"]
    return bool(
        tags.get("Name") == wanted["Name"]
        or all(tags.get(key) == wanted[key] for key in ("Component", "Index"))
        or (place["private_ip_address"] and instance.get("private_ip_address") == place["private_ip_address"])
    )


def _described(instance: Instance, edits: Mapping[str, str]) -> str:
    tags = [f"tag {key} is {instance['tags'].get(key, '')!r}, expected {value!r}" for key, value in edits.items()]
    return f"{instance['instance_id']} ({', '.join(tags) or 'its tags are correct'})"


def _with_repairs(instances: Sequence[Instance], members: Sequence[Instance], repairs: Sequence[Any]) -> list[Instance]:
    edits = {repair["id"]: repair["tags"] for repair in repairs}
    repaired = []
    for one in members:
        if one["instance_id"] in edits:
            tags = {**one["tags"], **edits[one["instance_id"]]}
            listed = {"id": one["instance_id"], "state": one["state"]["name"], "name": tags["Name"], "tags": tags}
            repaired.append({**one, **listed})
    return [*(one for one in instances if one["id"] not in edits), *repaired]
