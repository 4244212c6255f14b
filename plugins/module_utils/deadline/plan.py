# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that a deployment can have its deadline, and finds what has to be created or updated. Changes nothing."""

from __future__ import annotations

import json
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..aws.compute.power_plan import instances_of
from ..aws.deployment.instance_stores import with_instance_stores
from ..aws.deployment.listing import list_resources, owner_of
from ..aws.iam.roles import roles_info
from ..common.aws_calls import Item, read
from ..common.aws_resources import has_tags
from ..common.polling import poll
from ..common.tiers import COMPONENTS
from ..settings.duration import NEVER, format_duration, parse_duration
from .definition import definition
from .policies import role_policy, trust_policy
from .resources import DURATION_TAG, Resources, is_denied

_POLICY = "stop"


def plan(task: Any, found: Resources) -> dict[str, Any]:
    """Return the `action`, which is none, arm or remove, and the arguments of its tasks.

    Raises:
        ValueError: the deadline is rejected.
        AnsibleAWSError: AWS cannot be queried.
    """
    seconds = parse_duration(task.params["stop_after"])
    if seconds is None:
        try:
            seconds = parse_duration(found.remembered)
        except AnsibleAWSError as error:  # a deployment without a deadline does not depend on IAM
            warning = f"Could not check whether the deployment has a deadline, so this run does not move it: {error}"
            return {"action": "none", "warnings": [] if is_denied(error) else [warning]}
    if seconds == NEVER and found.has_own_role:
        return {"action": "remove", "role_name": found.target.role_name}
    if not seconds:
        return {"action": "none"}
    _check_instance_stores(task)
    stop_after, tags = format_duration(seconds), {key: str(value) for key, value in task.params["tags"].items()}
    tags |= found.target.tags
    return {
        "action": "arm",
        "stop_after": stop_after,
        "role_name": found.target.role_name,
        "is_new": found.role is None,
        "machine": _machine_change(found, tags, task.params["timeout"]),
        "role": _role_change(found, tags | {DURATION_TAG: stop_after}),
        "policy": _policy_change(found),
    }


def _check_instance_stores(task: Any) -> None:
    """Check for instance stores. Unlike stop.yml, the state machine cannot log in to see where NDB's data is."""
    ec2 = task.client("ec2")
    instances = list_resources({"ec2": ec2}, ["instances"], owner_of(task))["instances"]
    types = {one["instance_type"] for one in instances_of(instances, [COMPONENTS["ndb_datanode"]])}
    nodes = [{"instance_type": name} for name in sorted({*types, task.params["datanode_type"]} - {""})]
    checked = with_instance_stores(ec2, nodes) if nodes else []
    if unsafe := [one["instance_type"] for one in checked if one["has_instance_store"]]:
        raise ValueError(
            f"NDB data nodes of type {', '.join(unsafe)} may have their data on an instance store, which the stop at "
            "the deadline would erase; expected a lambdafs_ndb_datanode_instance_type that EC2 reports as EBS-only: "
            "set lambdafs_stop_after=never until the data nodes have such a type"
        )


def _machine_change(found: Resources, tags: dict[str, str], timeout: int) -> Item:
    target = found.target
    machine = poll(found.machine, lambda one: one is None or one["status"] != "DELETING", timeout, 5)
    if machine and not has_tags(machine, target.tags):
        raise _foreign(target.machine_arn, "tags Cluster and Project")
    wanted = definition(target, timeout)
    if machine and (machine["definition"], machine["roleArn"]) == (wanted, target.role_arn) and has_tags(machine, tags):
        return {}
    return {"name": target.machine_name, "definition": wanted, "role_arn": target.role_arn, "tags": tags}


def _role_change(found: Resources, tags: dict[str, str]) -> Item:
    target, role = found.target, found.role
    if role and not found.has_own_role:
        raise _foreign(role["arn"], f"path {target.role_path}")
    current = role["boundary"] if role else ""
    boundary = current or roles_info(found.iam, {"names": [], "boundary": target.boundary})["boundary_arn"]
    trust = json.dumps(trust_policy(target), sort_keys=True)
    if role and (role["trust"], current) == (trust, boundary) and has_tags(role, tags):
        return {}
    return {"path": target.role_path, "trust": trust, "boundary": boundary, "tags": tags}


def _policy_change(found: Resources) -> Item:
    names = {"RoleName": found.target.role_name, "PolicyName": _POLICY}
    wanted = role_policy(found.target)
    if found.role and read(found.iam, "get_role_policy", "PolicyDocument", **names) == wanted:
        return {}
    return {"name": _POLICY, "document": json.dumps(wanted)}


def _foreign(arn: str, mark: str) -> ValueError:
    return ValueError(
        f"lambdafs_stop_after needs the name of {arn}, which belongs to someone else; expected the deployment's "
        f"{mark}: set lambdafs_stop_after=never, or deploy with another lambdafs_cluster_name"
    )
