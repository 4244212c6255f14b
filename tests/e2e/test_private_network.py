"""A user's private network is respected, and a forgotten setting exposes nothing. The lab's API runs without VMs."""

from __future__ import annotations

from typing import Any

import pytest

from tests.e2e.aws.api_only import settled_resources
from tests.e2e.aws.api_operator import client, run
from tests.e2e.aws.policies import generated_policy
from tests.e2e.aws.teardown_account import Account

__all__ = ["client", "run"]

pytestmark = pytest.mark.e2e

LIFECYCLE = "tests/e2e/playbooks/account_lifecycle.yml"
NETWORK = {"playbook": LIFECYCLE, "options": ("--tags", "network")}
SMALL = ("aws_prices_ask=false", "lambdafs_eks=false")


def test_a_vpc_without_an_internet_gateway_is_rejected(run: Any, client: Any, account: Account) -> None:
    vpc = account.ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    before = settled_resources(account)
    with generated_policy(client("iam"), vpc_id=vpc):
        run(*SMALL, f"lambdafs_vpc_id={vpc}", **NETWORK).rejected(vpc, "lambdafs_subnet_ids")
    assert account.everything() == before
