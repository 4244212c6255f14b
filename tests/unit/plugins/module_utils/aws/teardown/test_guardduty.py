"""GuardDuty's endpoint and security group are deleted only from a VPC that is all ours."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment import listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import Owner
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown import removal
from moto import mock_aws
from moto.core.utils import utcnow

from lab.aws import moto_fixes
from lab.aws.moto_fixes import vpc_endpoints
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec


@pytest.fixture
def session(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    for module in (listing, removal):
        monkeypatch.setattr(module, "THREADS", 1)  # moto is not thread-safe
    moto_fixes.apply()
    with mock_aws():
        created = boto3.Session("any", "any", region_name="us-east-1")
        later = utcnow() + timedelta(days=1)
        created.events.register("before-call.ec2.DescribeVpcEndpoints", lambda **_: vpc_endpoints.settle(later))
        yield created


@pytest.mark.parametrize(
    ("vpc_owner", "neighbour", "is_deleted"),
    [("ours", "ours", True), ("ours", "other", False), ("other", "ours", False)],
)
def test_they_go_with_our_vpc_and_otherwise_the_subnet_gets_a_command(session, vpc_owner, neighbour, is_deleted):
    ec2 = session.client("ec2")
    account = Account(ec2, session.client("autoscaling"))
    vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16", **spec("vpc", cluster_tags(vpc_owner)))["Vpc"]["VpcId"]
    subnets = [
        ec2.create_subnet(VpcId=vpc, CidrBlock=cidr, **spec("subnet", cluster_tags(name)))["Subnet"]["SubnetId"]
        for cidr, name in (("10.0.0.0/24", "ours"), ("10.0.1.0/24", neighbour))
    ]
    added = {vpc, *account.add_guardduty(vpc, *subnets)}
    params = {"stages": None, "wait_timeout": 0, "release_timeout": 0}
    module = SimpleNamespace(params=params, check_mode=False, client=session.client)

    result = removal.teardown(module, Owner("ours", "LambdaFS", "us-east-1"))

    assert account.everything().keys() & added == (set() if is_deleted else added)
    assert (added <= {step["id"] for step in result["plan"]}) is is_deleted
    assert any(f"--remove-subnet-ids {subnets[0]}" in one["reason"] for one in result["left"]) is not is_deleted
