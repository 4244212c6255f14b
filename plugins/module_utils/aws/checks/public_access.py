# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks whether VPC Block Public Access would cut the deployment's instances off from the internet."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ...common.aws_calls import call

_IN_EFFECT = ("create-in-progress", "create-complete", "update-in-progress", "update-complete")
_BOTH_WAYS = "allow-bidirectional"
_PRIVATE = "set lambdafs_subnet_ids to private subnets with a route out that is not blocked"


def check_public_access(ec2: Any, given: Mapping[str, Any]) -> dict[str, Any]:
    """The result of the module _ec2_public_access. A setting that cannot be read is a warning."""
    try:
        options = call(ec2, "describe_vpc_block_public_access_options")["VpcBlockPublicAccessOptions"]
        mode = options["InternetGatewayBlockMode"]
        # A NAT gateway still works under block-ingress
        if mode == "off" or (mode == "block-ingress" and not given["public_subnet_ids"]):
            return {}
        excluded = _exclusions(ec2)
    except AnsibleAWSError as error:
        return {"warnings": [f"VPC Block Public Access was not checked: {error}"]}
    found = f"VPC Block Public Access is {mode} in {given['region']}"
    vpc, subnets = given["vpc_id"], given["public_subnet_ids"]
    if not subnets:
        warning = (
            f"{found} and {vpc} is not excluded, so the instances can download their software only if their route "
            "leads through an excluded subnet or another network"
        )
        return {} if vpc in excluded else {"warnings": [warning]}
    if excluded.get(vpc) == _BOTH_WAYS or all(excluded.get(subnet) == _BOTH_WAYS for subnet in subnets):
        return {}
    return {
        "failed": True,
        "msg": f"{found}, so instances with public addresses could neither be reached nor download their software; "
        f"expected the mode off, or an exclusion that is {_BOTH_WAYS}: {_advice(options, given, vpc in excluded)}",
    }


def _exclusions(ec2: Any) -> dict[str, str]:
    """The mode of each exclusion, by the ID of its VPC or subnet."""
    # This is the largest page, and far above the quota of exclusions
    response = call(ec2, "describe_vpc_block_public_access_exclusions", MaxResults=1000)
    return {
        one["ResourceArn"].rpartition("/")[2]: one["InternetGatewayExclusionMode"]
        for one in response.get("VpcBlockPublicAccessExclusions", [])
        if one["State"] in _IN_EFFECT
    }


def _advice(options: Mapping[str, Any], given: Mapping[str, Any], has_exclusion: bool) -> str:
    if options.get("ExclusionsAllowed") == "not-allowed":
        return f"your organization allows no exclusions, so {_PRIVATE}"
    if not given["vpc_id"]:
        return f"set lambdafs_vpc_id to a VPC with such an exclusion, or {_PRIVATE}"
    if has_exclusion:
        return f"have an administrator change the exclusion of {given['vpc_id']}, or {_PRIVATE}"
    return (
        f"{_PRIVATE}, or have an administrator run: aws ec2 create-vpc-block-public-access-exclusion "
        f"--region {given['region']} --vpc-id {given['vpc_id']} --internet-gateway-exclusion-mode {_BOTH_WAYS}"
    )
