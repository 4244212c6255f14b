# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the start or the end of operations to the tags of a deployment's security group."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment._operation_tags import (
    tags_to_finish,
    tags_to_start,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment._own_group import MAX_TAGS, own_group
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.common import call


def record_operations(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_operation.

    Raises:
        AnsibleAWSError: EC2 refuses a request.
    """
    params = task.params
    if task.check_mode or not any(params["operations"].values()):
        return {"changed": False}
    ec2 = task.client("ec2")
    group = own_group(ec2, params)
    if group is None:
        return {"changed": False}
    note = {name: str(value) for name, value in params["note"].items()}
    tags: dict[str, str] = {}
    for operation, parts in params["operations"].items():
        if params["state"] == "started":
            tags |= tags_to_start(group["tags"], operation, parts, note)
        else:
            tags |= tags_to_finish(group["tags"], operation, parts)
    if len(group["tags"] | tags) > MAX_TAGS:  # no reason to refuse a restore
        warning = (
            f"Security group {group['id']} has {len(group['tags'])} of {MAX_TAGS} tags, expected room to record this "
            "operation: remove some tags. If this run is interrupted, repeat it before you run another playbook"
        )
        return {"changed": False, "warnings": [warning]}
    if tags:
        call(ec2, "create_tags", Resources=[group["id"]], Tags=[{"Key": key, "Value": tags[key]} for key in tags])
    return {"changed": False}
