# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the AWS CLI commands that remove VPC endpoints that block a teardown. Makes no AWS calls.

An administrator must run them. The operator's policy allows none, because IAM cannot limit them to one VPC.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from .holders import Holder

_DELETIONS = {
    "guardduty_endpoints": "have an administrator run aws ec2 delete-vpc-endpoints --region {} --vpc-endpoint-ids {}",
    "guardduty_security_groups": (
        "once its endpoint is gone, have an administrator run aws ec2 delete-security-group --region {} --group-id {}"
    ),
}


def deletion_advice(kind: str, identifier: str, region: str) -> list[str]:
    """Return the advice for deleting a resource that GuardDuty created; empty for other kinds."""
    return [_DELETIONS[kind].format(region, identifier)] if kind in _DELETIONS else []


def endpoints_of(holders: Iterable[Holder]) -> list[str]:
    """The IDs of the VPC endpoints whose network interfaces are among the holders."""
    interfaces = [one.resource for one in holders if one.resource.get("interface_type") == "vpc_endpoint"]
    return [found for one in interfaces for found in re.findall(r"vpce-\w+", one.get("description", ""))]


def release_advice(endpoint: str, subnet: str, region: str) -> str:
    """Return the advice for detaching someone else's VPC endpoint from a subnet."""
    return (
        f"have the owner of the endpoint run aws ec2 modify-vpc-endpoint --region {region} "
        f"--vpc-endpoint-id {endpoint} --remove-subnet-ids {subnet}"
    )
