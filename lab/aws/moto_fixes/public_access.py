"""The two calls that describe VPC Block Public Access, which moto lacks. The lab blocks no traffic."""

from __future__ import annotations

from typing import Any

from moto.core.responses import ActionResult
from moto.ec2.responses.vpcs import VPCs

from lab.aws import faults


def apply() -> None:
    """Implement DescribeVpcBlockPublicAccessOptions and DescribeVpcBlockPublicAccessExclusions."""
    VPCs.describe_vpc_block_public_access_options = _options  # type: ignore[attr-defined]
    VPCs.describe_vpc_block_public_access_exclusions = _exclusions  # type: ignore[attr-defined]


def _options(request: Any) -> ActionResult:
    mode, *more = faults.listed(faults.PUBLIC_ACCESS) or ["off"]
    options = {
        "AwsAccountId": request.current_account,
        "AwsRegion": request.region,
        "State": "default-state" if mode == "off" else "update-complete",
        "InternetGatewayBlockMode": mode,
        "ManagedBy": "declarative-policy" if more else "account",
        "ExclusionsAllowed": more[0] if more else "allowed",
    }
    return ActionResult({"VpcBlockPublicAccessOptions": options})


def _exclusions(request: Any) -> ActionResult:
    prefix = f"arn:{request.partition}:ec2:{request.region}:{request.current_account}"
    exclusions = [
        {
            "ExclusionId": f"vpcbpa-exclude-{number:017x}",
            "InternetGatewayExclusionMode": mode,
            "ResourceArn": f"{prefix}:{identifier.partition('-')[0]}/{identifier}",
            "State": state[0] if state else "create-complete",
        }
        for number, (identifier, mode, *state) in enumerate(one.split(":") for one in faults.listed(faults.EXCLUSIONS))
    ]
    return ActionResult({"VpcBlockPublicAccessExclusions": exclusions})
