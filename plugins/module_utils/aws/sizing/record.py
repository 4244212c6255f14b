# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the sizing of a deployment to the tags of its security group."""

from __future__ import annotations

from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ...common.aws_calls import call
from ...common.consistency import once_known
from ..deployment.own_group import MAX_TAGS, own_group
from .tags import changed_tags, decode


def record_sizing(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_sizing.

    Raises:
        AnsibleAWSError: EC2 refuses a request, or a tag cannot be read.
    """
    params = task.params
    if not changed_tags(params["stage"], params["settings"], params["known_tags"], params["pending"]):
        return {"changed": False}
    ec2 = task.client("ec2")
    group = own_group(ec2, params, may_be_new=not task.check_mode)
    if group is None:
        return {"changed": False}
    try:
        tags = changed_tags(params["stage"], params["settings"], group["tags"], params["pending"])
    except ValueError as error:
        raise AnsibleAWSError(str(error)) from None
    if len(group["tags"] | tags) > MAX_TAGS:  # the inventory then derives the sizing from the resources
        return {"changed": False}
    if tags and not task.check_mode:
        once_known(
            call, ec2, "create_tags", Resources=[group["id"]], Tags=[{"Key": key, "Value": tags[key]} for key in tags]
        )
    return {"changed": bool(tags), "diff": {"before": decode(group["tags"]), "after": decode(group["tags"] | tags)}}
