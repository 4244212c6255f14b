# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which instances are stopped or started together, also if their tags were edited. Makes no AWS calls."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ...common.spot import is_spot
from ...common.tiers import ALL, COMPONENTS, FIXED
from .instance_plan import Instance

UNKNOWN = "unknown"
"""The component of an instance that neither its Component tag nor its name assigns to a tier."""

_RUNNING = ("pending", "running")
_NAMES = {tier.component: re.compile(tier.vm_name.format(index=r"\d+", type=r"\d+")) for tier in FIXED}
_PLAYBOOK_TAGS = {tier.component: tier.tag for tier in ALL}
_DETACHED_SPOT = " is a Spot Instance outside its Auto Scaling group, and EC2 cannot stop it: terminate it"
_DATA_NODE = COMPONENTS["ndb_datanode"]


def _component(instance: Instance) -> str:
    """Return an instance's component. If its tag or its name says data node, it is one, so the guard applies."""
    tags = instance["tags"]
    named = [component for component, name in _NAMES.items() if name.fullmatch(tags.get("Name", ""))]
    found = [one for one in (tags.get("Component"), *named) if one in _PLAYBOOK_TAGS]
    return _DATA_NODE if _DATA_NODE in found else next(iter(found), UNKNOWN)


def _is_in_group(instance: Instance) -> bool:
    """Whether an Auto Scaling group or a node group manages the instance, and would replace it if it stopped."""
    return bool(instance["tags"].keys() & {"aws:autoscaling:groupName", "eks:nodegroup-name"})


def instances_of(instances: Sequence[Instance], components: Collection[str]) -> list[Instance]:
    """The instances of these components that no group manages, without Spot Instances, which EC2 cannot stop.

    One of an unknown component may be a data node, so it is included only if it is known to have no instance store.
    """
    return [
        one
        for one in instances
        if _component(one) in components
        and not (_is_in_group(one) or is_spot(one))
        and (_component(one) != UNKNOWN or one.get("has_instance_store") is False)
    ]


def unsafe_writers(instances: Sequence[Instance]) -> list[str]:
    """The instances whose last writes a stop of NDB would lose, because no management server runs to end them."""
    running = [(one, _component(one)) for one in instances if one["state"] in _RUNNING]
    components = {component for _one, component in running}
    if _DATA_NODE not in components or COMPONENTS["ndb_mgmd"] in components:
        return []
    return [
        _named(one["id"], one)
        for one, component in running
        if _PLAYBOOK_TAGS.get(component) == "driver" or "eks:nodegroup-name" in one["tags"]
    ]


def still_running(
    instances: Sequence[Instance],
    members: Sequence[Instance],
    tags: Collection[str],
    owner: Mapping[str, str],
    nodes: Sequence[Instance] = (),
) -> list[str]:
    """A phrase for each instance that should have been stopped.

    Args:
        instances: the deployment's instances, as aws_deployment_info returns them.
        members: the instances in its security groups, as amazon.aws.ec2_instance_info returns them.
        tags: those of the playbook's tags `zookeeper`, `ndb` and `driver` that were selected.
        owner: the tags Cluster and Project.
        nodes: the running nodes of its EKS cluster, in the form of `members`.
    """
    found = [_named(one["instance_id"], one) for one in nodes]
    for one in instances:
        if one["state"] not in _RUNNING or not tags or "eks:nodegroup-name" in one["tags"]:
            continue
        if _PLAYBOOK_TAGS.get(_component(one)) in tags or (_component(one) == UNKNOWN and _is_in_group(one)):
            is_detached = is_spot(one) and not _is_in_group(one)
            found.append(_named(one["id"], one) + (_DETACHED_SPOT if is_detached else ""))
        elif _component(one) == UNKNOWN:
            component = one["tags"].get("Component", "")
            found.append(
                f"{_named(one['id'], one)}, which may be a data node, has the tag Component={component!r}, expected "
                "that of its tier: restore the tag"
            )
    # A copy of a VM has the name of one that the deployment still has
    names = {one["name"] for one in instances}
    for one in members:
        edits = [f"{key}={value}" for key, value in owner.items() if one["tags"].get(key) != value]
        is_missed = _PLAYBOOK_TAGS.get(_component(one)) in tags and one["tags"].get("Name") not in names
        if edits and is_missed and one["state"]["name"] in _RUNNING:
            found.append(
                f"{_named(one['instance_id'], one)} is in the deployment's security group, but lacks the tag "
                f"{' and '.join(edits)}: restore it, or move the instance to another security group"
            )
    return found


def _named(instance_id: str, instance: Mapping[str, Any]) -> str:
    return f"{instance['tags'].get('Name', 'unnamed')} ({instance_id})"
