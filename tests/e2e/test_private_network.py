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


def test_a_run_that_forgets_a_setting_changes_nothing(run: Any, client: Any, account: Account) -> None:
    vpc = account.add_foreign().vpc
    moving = (f"lambdafs_vpc_id={vpc}", "lambdafs_security_group_name=ours", "lambdafs_eks_cluster_name=ours")
    closing = ("lambdafs_eks_endpoint_public=false", "lambdafs_eks_logging=audit")
    ranges = {"lambdafs_public_subnet_cidrs": [64, 80], "lambdafs_private_subnet_cidrs": [96, 112]}
    rest = (
        *(f"{name}={','.join(f'10.9.{one}.0/20' for one in octets)}" for name, octets in ranges.items()),
        "lambdafs_zookeeper_private_ips=[] lambdafs_ndb_mgmd_private_ips=[] lambdafs_nat_gateway=false",
        "aws_prices_ask=false",
    )
    cluster = {"playbook": LIFECYCLE, "options": ("--tags", "network,eks")}
    with generated_policy(client("iam"), vpc_id=vpc, eks_cluster="ours"):
        run(*rest, *moving, *closing, **cluster).succeeded()
        before = settled_resources(account)
        run(*rest, *moving[:1], **cluster).rejected("lambdafs_security_group_name", "lambdafs_eks_cluster_name")
        run(*rest, *moving, **cluster).rejected("lambdafs_eks_endpoint_public", "lambdafs_eks_logging")
        run(*rest, *moving[1:], "lambdafs_eks=false lambdafs_vpc_cidr=10.9.0.0/16", **cluster).rejected(vpc)
    assert account.everything() == before
