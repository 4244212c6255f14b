# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The security group of a deployment's instances."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment._resources import select_group
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import OWNER_SPEC, Owner, Resource
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing import list_resources

MAX_TAGS = 50
"""EC2's limit for one resource."""
GROUP_SPEC: dict[str, dict[str, Any]] = {**OWNER_SPEC, "group_name": {"type": "str", "required": True}}


def own_group(ec2: Any, params: Mapping[str, Any]) -> Resource | None:
    """The group that the options of GROUP_SPEC name, if it exists.

    Raises:
        AnsibleAWSError: EC2 cannot be queried.
    """
    found = list_resources({"ec2": ec2}, ["security_groups"], Owner(params["cluster_name"], params["project"]))
    return dict(select_group(found["security_groups"], params["group_name"], params["cluster_name"])) or None
