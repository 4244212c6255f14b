"""VPC Block Public Access is named before instances are launched that it would cut off, against the lab's API."""

from __future__ import annotations

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.public_access import check_public_access
from botocore.stub import Stubber
from moto import mock_aws

from lab.aws import faults, moto_fixes

PUBLIC = ["subnet-1", "subnet-2"]
BOTH = "allow-bidirectional"


@pytest.fixture
def check(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    moto_fixes.apply()
    with mock_aws():
        session = boto3.Session("any", "any", region_name="us-east-1")

        def run(mode, exclusions="", vpc="vpc-1", subnets=PUBLIC):
            for name, value in ((faults.PUBLIC_ACCESS, mode), (faults.EXCLUSIONS, exclusions)):
                if value:
                    session.client("ssm").put_parameter(Name=name, Value=value, Type="String", Overwrite=True)
            given = {"region": "us-east-1", "vpc_id": vpc, "public_subnet_ids": subnets}
            return check_public_access(session.client("ec2"), given)

        yield run


@pytest.mark.parametrize(
    ("mode", "exclusions"),
    [("", ""), ("block-ingress", f"vpc-1:{BOTH}"), ("block-bidirectional", f"subnet-1:{BOTH},subnet-2:{BOTH}")],
)
def test_public_addresses_work_if_nothing_is_blocked_or_they_are_excluded(check, mode, exclusions):
    assert check(mode, exclusions) == {}


@pytest.mark.parametrize(
    ("mode", "exclusions", "vpc", "advice"),
    [
        ("block-ingress", "", "", "lambdafs_vpc_id"),
        ("block-ingress", f"vpc-2:{BOTH},subnet-1:{BOTH}", "vpc-1", "--vpc-id vpc-1"),
        ("block-ingress", f"vpc-1:{BOTH}:delete-complete", "vpc-1", "--vpc-id vpc-1"),
        ("block-bidirectional", "vpc-1:allow-egress", "vpc-1", "change the exclusion of vpc-1"),
        ("block-ingress,not-allowed", "", "vpc-1", "allows no exclusions"),
    ],
)
def test_blocked_public_addresses_are_rejected_with_advice_that_applies(check, mode, exclusions, vpc, advice):
    result = check(mode, exclusions, vpc)
    assert result["failed"]
    assert [word for word in (mode.partition(",")[0], advice, "lambdafs_subnet_ids") if word not in result["msg"]] == []
    assert ("create-vpc-block" in result["msg"]) is advice.startswith("--")


def test_private_subnets_get_a_warning_only_if_their_nat_gateway_may_be_blocked(check):
    assert check("block-ingress", subnets=[]) == {}
    assert list(check("block-bidirectional", subnets=[])) == ["warnings"]
    assert check("block-bidirectional", "vpc-1:allow-egress", subnets=[]) == {}


def test_a_setting_that_cannot_be_read_is_a_warning():
    ec2 = boto3.Session("any", "any", region_name="us-east-1").client("ec2")
    with Stubber(ec2) as stubber:
        stubber.add_client_error("describe_vpc_block_public_access_options", "UnauthorizedOperation")
        (warning,) = check_public_access(ec2, {})["warnings"]
    assert "UnauthorizedOperation" in warning
