# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads roles of IAM, with what the module iam_role of amazon.aws would compare."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.tagging import boto3_tag_list_to_ansible_dict
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.common import Item, describe_all, read


def describe_role(client: Any, name: str) -> Item | None:
    """Return a role with the ARNs of its policies, or None."""
    role = read(client, "get_role", "Role", RoleName=name)
    if role is None:
        return None
    # A role has 20 at most, which is less than a page
    attached: Any = read(client, "list_attached_role_policies", "AttachedPolicies", RoleName=name) or []
    return {
        "name": name,
        "arn": role["Arn"],
        "path": role["Path"],
        "description": role.get("Description", ""),
        "trust": json.dumps(role["AssumeRolePolicyDocument"], sort_keys=True),
        "policies": sorted(policy["PolicyArn"] for policy in attached),
        "tags": boto3_tag_list_to_ansible_dict(role.get("Tags", [])),
    }


def list_roles(client: Any, params: Mapping[str, Any]) -> list[Item]:
    """Return the named roles that exist."""
    return describe_all(lambda name: describe_role(client, name), params["names"])
