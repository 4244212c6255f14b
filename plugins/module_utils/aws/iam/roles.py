# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads IAM roles, with the settings that amazon.aws.iam_role compares."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.tagging import boto3_tag_list_to_ansible_dict

from ...common.aws_calls import Item, code_of, describe_all, list_all, read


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
        "boundary": role.get("PermissionsBoundary", {}).get("PermissionsBoundaryArn", ""),
        "tags": boto3_tag_list_to_ansible_dict(role.get("Tags", [])),
    }


def list_roles(client: Any, params: Mapping[str, Any]) -> list[Item]:
    """Return the named roles that exist."""
    return describe_all(lambda name: describe_role(client, name), params["names"])


def roles_info(client: Any, params: Mapping[str, Any]) -> dict[str, Any]:
    """Return the result of the module _iam_roles_info."""
    return {
        "changed": False,
        "roles": list_roles(client, params),
        "boundary_arn": _policy_arn(client, params["boundary"]) if params["boundary"] else "",
    }


def _policy_arn(client: Any, path_and_name: str) -> str:
    """Return the ARN of a customer managed policy; empty if it does not exist or the caller may not list policies."""
    path, _slash, name = path_and_name.rpartition("/")
    try:
        policies = list_all(client, "list_policies", "Policies", Scope="Local", PathPrefix=f"{path}/")
    except AnsibleAWSError as error:
        if code_of(error) == "AccessDenied":
            return ""
        raise
    return next((str(policy["Arn"]) for policy in policies if policy["PolicyName"] == name), "")
