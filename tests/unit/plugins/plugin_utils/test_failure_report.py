# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import Owner
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.failure_report import billed_lines, failure_report

OWNER = Owner("one", "LambdaFS", "us-east-1")
PRICES = {"instances": {"x9.large": 0.5}, "nat_gateway": 0.25}


def instance(state: str, instance_type: str = "x9.large") -> dict[str, Any]:
    return {"id": "i-1", "state": state, "instance_type": instance_type, "tags": {"Component": "ZooKeeperVM"}}


def test_billed_resources_are_listed_by_tier() -> None:
    resources = {"instances": [instance("running"), instance("pending"), instance("stopped")], "nat_gateways": [{}]}
    assert billed_lines(resources, OWNER, PRICES) == [
        "The run did not finish. Deployment one in us-east-1 still costs $1.25 per hour ($30.00 per day),"
        " based on AWS's price list:",
        "  ZooKeeper  $1.000  2 x x9.large",
        "  network    $0.250  1 x NAT gateway",
    ]


def test_an_instance_without_a_known_price_is_still_reported() -> None:
    lines = billed_lines({"instances": [instance("running", "y9.large")]}, OWNER, PRICES)
    assert lines[-1] == "  Not included, because the price is unknown: y9.large of ZooKeeper"


def test_no_billed_resources_produce_no_report() -> None:
    assert billed_lines({"instances": [instance("stopped")]}, OWNER, PRICES) == []


def test_a_failed_query_is_reported_only_if_the_run_may_have_created_something(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_PROFILE", "none-of-this-name")
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    deployment = {"cluster_name": "one", "project": "LambdaFS", "region": "us-east-1", "eks_cluster_name": "one"}
    assert failure_report(deployment, {}, False, {"args": ["lambdafs.cluster.site"]}) == []
    lines = failure_report(deployment, {}, True, {"args": ["lambdafs.cluster.site"]})
    assert "may still be running and billed; its resources could not be listed" in lines[0]
    assert lines[-1].endswith("ansible-playbook lambdafs.cluster.teardown -e confirm_teardown=one")
