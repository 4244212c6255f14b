# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The security group of a deployment's instances."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...common.aws_calls import LISTING_TIMEOUT
from ...common.aws_resources import select_security_group
from ...common.polling import poll
from .kinds import OWNER_SPEC, Owner, Resource
from .listing import list_resources

MAX_TAGS = 50
"""EC2's limit for one resource."""
GROUP_SPEC: dict[str, dict[str, Any]] = {**OWNER_SPEC, "group_name": {"type": "str", "required": True}}


def own_group(ec2: Any, params: Mapping[str, Any], may_be_new: bool = False) -> Resource | None:
    """The group that the options of GROUP_SPEC name, if it exists. One that may be new is awaited, as listings lag.

    Raises:
        AnsibleAWSError: EC2 cannot be queried.
    """
    owner = Owner(params["cluster_name"], params["project"])

    def read() -> Resource:
        found = list_resources({"ec2": ec2}, ["security_groups"], owner)["security_groups"]
        return dict(select_security_group(found, params["group_name"], params["cluster_name"]))

    return poll(read, bool, LISTING_TIMEOUT if may_be_new else 0) or None
