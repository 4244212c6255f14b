"""EC2 instances of EKS nodes: visible in the API like any other, but no container runs for them."""

from __future__ import annotations

from time import monotonic
from typing import Any

from moto.autoscaling.models import autoscaling_backends
from moto.ec2.models import ec2_backends
from moto.ec2.models.instances import Instance
from moto.ec2.utils import convert_tag_spec

from lab.aws import faults, inconsistency
from lab.aws.moto_fixes import images, instances
from lab.aws.moto_fixes.auto_scaling import RETRY_SECONDS, least_used, record_launch
from lab.aws.moto_fixes.capacity import InsufficientCapacity
from lab.aws.moto_fixes.eks_clusters import OWNED, cluster_tag
from lab.aws.moto_fixes.eks_store import Cluster, NodeGroup, finish_updates

NODE_MARK = "lab_node_of"
GONE = ("shutting-down", "terminated")
_HOOK_SECONDS = 900


def is_node(instance: Instance) -> bool:
    """Whether an instance is a node of a cluster."""
    return hasattr(instance, NODE_MARK)


def of_group(cluster: Cluster, group: NodeGroup) -> list[Any]:
    """The instances of a node group that are not terminating, the oldest first."""
    wanted = (cluster.key, group.shown["nodegroupArn"])
    return [
        instance
        for instance in instances.all_instances()
        if getattr(instance, NODE_MARK, None) == wanted and instance.state not in GONE
    ]


def launch(cluster: Cluster, group: NodeGroup, number: int) -> None:
    """Launch this many nodes of a group, spread over its subnets. A shortage in one of them fails a new group."""
    if number <= 0:
        return
    if refusal := ", ".join(faults.listed(faults.NODE_REFUSAL)):
        _record(cluster, group, f"Could not launch On-Demand Instances. {refusal}")
        return
    try:
        _launch(cluster, group, number)
    except InsufficientCapacity as error:
        message = f"Could not launch On-Demand Instances. InsufficientInstanceCapacity - {error.message}"
        _record(cluster, group, message)
        set_unhealthy(group, "AsgInstanceLaunchFailures", message)
    else:
        _record(cluster, group)


def _record(cluster: Cluster, group: NodeGroup, failure: str = "") -> None:
    """Add an activity to the group's Auto Scaling group, which pauses between failed attempts."""
    if not failure or monotonic() >= vars(group).get("lab_retry_at", 0):
        vars(group)["lab_retry_at"] = monotonic() + RETRY_SECONDS if failure else 0
        (scaling_group,) = group.shown["resources"]["autoScalingGroups"]
        record_launch(autoscaling_backends[cluster.account][cluster.region], scaling_group["name"], failure)


def has_joined(instance: Any) -> bool:
    """Whether a node has booted far enough to register with its cluster."""
    return bool(monotonic() >= instance.lab_joins_at)


def _join_delay(group: NodeGroup, index: int) -> int:
    return sum(map(int, faults.listed(faults.JOIN_DELAY))) or inconsistency.draw(f"node {group.name} {index}", 15, 40)


def set_unhealthy(group: NodeGroup, code: str, message: str) -> None:
    """Give a group a health issue. One that has never been active does not recover."""
    group.shown["status"] = "CREATE_FAILED" if group.shown["status"].startswith("CREAT") else "DEGRADED"
    group.shown["health"] = {"issues": [{"code": code, "message": message, "resourceIds": []}]}
    finish_updates(group)


def _launch(cluster: Cluster, group: NodeGroup, number: int) -> None:
    ec2 = ec2_backends[cluster.account][cluster.region]
    image = images.image_id(cluster.region, next(iter(images.UBUNTU)))
    for _ in range(number):
        template = _template(ec2, group)
        used = [instance.subnet_id for instance in of_group(cluster, group)]
        reservation = ec2.run_instances(
            image,
            1,
            None,
            [],
            instance_type=(group.shown["instanceTypes"] or ["t3.medium"])[0],
            is_instance_type_default=False,
            subnet_id=least_used(group.shown["subnets"], used),
            security_group_ids=[cluster.group_id],
            block_device_mappings=template.get("BlockDeviceMappings"),
            metadata_options=template.get("MetadataOptions"),
            tags={
                "volume": _tags(template, "volume"),
                "instance": {
                    **_tags(template, "instance"),
                    "eks:cluster-name": cluster.name,
                    "eks:nodegroup-name": group.name,
                    cluster_tag(cluster.name): OWNED,
                },
            },
        )
        for instance in reservation.instances:
            setattr(instance, NODE_MARK, (cluster.key, group.shown["nodegroupArn"]))
            instance.lab_joins_at = monotonic() + _join_delay(group, len(used))  # type: ignore[attr-defined]
            instances.finish_start(instance, [])


def _template(ec2: Any, group: NodeGroup) -> dict[str, Any]:
    """The data of a group's launch template; empty if it has none."""
    named = group.shown["launchTemplate"]
    found = ec2.launch_templates.get(named["id"]) if named else None
    return dict(found.get_version(named["version"]).data) if found else {}


def _tags(template: dict[str, Any], kind: str) -> dict[str, str]:
    return dict(convert_tag_spec(template.get("TagSpecifications") or []).get(kind, {}))


def end(instance: Any) -> None:
    """Terminate a node's instance."""
    instance.terminate()
    instances.finish_termination(instance)


def hold(instance: Any) -> None:
    """Take a node that cannot be drained out of its group. It runs until EKS's lifecycle hook times out."""
    instance.lab_held_by, instance.lab_held_until = getattr(instance, NODE_MARK)[1], monotonic() + _HOOK_SECONDS
    setattr(instance, NODE_MARK, None)


def end_held(group: NodeGroup) -> None:
    """Terminate the nodes that a group holds, once their time is up or the group is deleted."""
    for instance in instances.all_instances():
        is_held = vars(instance).get("lab_held_by") == group.shown["nodegroupArn"] and instance.state not in GONE
        if is_held and (group.shown["status"] == "DELETING" or monotonic() > vars(instance)["lab_held_until"]):
            end(instance)


def settle() -> None:
    """Finish the stop or termination of nodes through EC2's API. A group replaces a member that has stopped."""
    for instance in filter(is_node, instances.all_instances()):
        if instance.state == "shutting-down":
            instances.finish_termination(instance)
        elif instance.state == "stopping":
            instances.finish_stop(instance)
        elif instance.state == "stopped" and getattr(instance, NODE_MARK):
            end(instance)
