"""What a deployment costs: while it runs, while it is stopped, and before it is created."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.costs import aws_costs, aws_planned_costs
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import cost_lines

PRICES = {
    "instances": {"r5.4xlarge": 1.0, "t3.small": 0.5},
    "volumes": {"gp3": 0.073},  # 0.0001 dollars an hour
    "nat_gateway": 0.04,
    "load_balancer": 0.02,
    "public_address": 0.005,
    "eks_cluster": 0.1,
}


def vm(name: str, component: str, state: str, address: str = "") -> dict[str, Any]:
    return {
        "id": f"i-{name}",
        "name": name,
        "state": state,
        "instance_type": "r5.4xlarge",
        "public_ip_address": address,
        "tags": {"Component": component},
    }


def volume(name: str, size: int, machine: str = "", **more: Any) -> dict[str, Any]:
    attachments = [{"instance_id": f"i-{machine}"}] if machine else []
    return {"id": name, "size": size, "volume_type": "gp3", "attachments": attachments, "tags": {}, **more}


def deployment(state: str) -> dict[str, list[dict[str, Any]]]:
    claim = volume("vol-claim", 50)
    return {
        "instances": [vm("data", "NDB_DataNodeVM", state), vm("zk", "ZooKeeperVM", state, "198.51.100.8")],
        "volumes": [volume("vol-1", 100, "zk"), volume("vol-2", 300, "data"), claim],
        "kubernetes_volumes": [claim],
        "elastic_ips": [{"id": "eip", "public_ip": "198.51.100.7", "tags": {}}],
        "nat_gateways": [{"id": "nat", "tags": {}}],
        "eks_clusters": [{"id": "eks", "tags": {}}],
        "eks_nodegroups": [
            {
                "name": "core-nodes",
                "scaling_config": {"desired_size": 2 if state == "running" else 0},
                "instance_types": ["t3.small"],
                "disk_size": 20,
            }
        ],
        "load_balancers": [{"id": "elb", "tags": {}}],
    }


def by_tier(costs: dict[str, Any]) -> dict[str, float]:
    assert costs["per_hour"] == pytest.approx(sum(tier["per_hour"] for tier in costs["tiers"]))
    return {tier["name"]: tier["per_hour"] for tier in costs["tiers"]}


def test_a_running_deployment() -> None:
    assert by_tier(aws_costs(deployment("running"), "us-east-1", PRICES)) == pytest.approx(
        {
            "ZooKeeper": 1.015,
            "NDB data nodes": 1.03,
            "network": 0.045,
            "EKS": 0.125,
            "EKS core-nodes": 1.004,
        }
    )


@pytest.mark.parametrize("state", ["stopped", "stopping"])
def test_a_stopped_deployment_costs_volumes_and_services(state: str) -> None:
    assert by_tier(aws_costs(deployment(state), "us-east-1", PRICES)) == pytest.approx(
        {"ZooKeeper": 0.01, "NDB data nodes": 0.03, "network": 0.045, "EKS": 0.125}
    )


def test_an_empty_deployment_costs_nothing() -> None:
    costs = aws_costs({}, "us-east-1")
    assert (costs["per_hour"], costs["tiers"], costs["unknown"]) == (0, [], [])


def test_an_elastic_ip_is_billed_once() -> None:
    resources = deployment("running")
    resources["instances"][1]["public_ip_address"] = "198.51.100.7"
    assert by_tier(aws_costs(resources, "us-east-1", PRICES))["ZooKeeper"] == pytest.approx(1.01)


def test_an_unknown_price_is_reported_and_not_counted_as_zero() -> None:
    resources = {
        "instances": [{**vm("zk", "ZooKeeperVM", "running"), "instance_type": "q9.large"}],
        "volumes": [volume("vol-1", 10, "zk", iops=9000), volume("vol-2", 10, "zk", volume_type="io2")],
    }
    costs = aws_costs(resources, "us-east-1")
    assert costs["unknown"] == [
        "q9.large of ZooKeeper",
        "IOPS beyond 3000 of gp3 volumes of ZooKeeper",
        "io2 volumes of ZooKeeper",
    ]
    assert "  not included, since their prices are unknown: q9.large of ZooKeeper" in "\n".join(cost_lines(costs))


def test_an_unknown_region_has_no_prices() -> None:
    costs = aws_costs(deployment("running"), "xx-nowhere-1")
    assert costs["per_hour"] == 0
    assert len(costs["unknown"]) == 12


def test_the_shipped_prices_apply_if_aws_was_not_queried() -> None:
    costs = aws_costs({"instances": [vm("zk", "ZooKeeperVM", "running")]}, "us-east-1", {})
    assert costs["per_hour"] == pytest.approx(1.008)
    assert costs["source"].startswith("the collection's price list of 20")


def test_planned_costs_equal_actual_costs() -> None:
    plan = [
        {"name": "ZooKeeper", "count": 1, "instance_type": "r5.4xlarge", "volume_gib": "100", "public_address": 1},
        {"name": "NDB data nodes", "count": "1", "instance_type": "r5.4xlarge", "volume_gib": 300},
        {"name": "HopsFS driver", "count": 0, "instance_type": "r5.4xlarge", "volume_gib": 64, "public_address": 1},
        {"name": "network", "nat_gateways": 1, "public_address": 1},
        {"name": "EKS", "eks_clusters": 1, "load_balancers": 1},
        {"name": "EKS core-nodes", "count": 2, "instance_type": "t3.small", "volume_gib": 20},
    ]
    planned = by_tier(aws_planned_costs(plan, "us-east-1", PRICES))
    there = by_tier(aws_costs({**deployment("running"), "kubernetes_volumes": [], "volumes": []}, "us-east-1", PRICES))
    assert planned == pytest.approx({**there, "ZooKeeper": 1.015, "NDB data nodes": 1.03})


def test_cost_lines() -> None:
    assert cost_lines(aws_costs({"instances": [vm("zk", "ZooKeeperVM", "running")]}, "us-east-1", PRICES)) == [
        "Costs: $1.00 per hour, $24.00 per day, based on AWS's price list",
        "  ZooKeeper  $1.000",
    ]


def test_a_stopped_deployment_keeps_the_volumes_of_its_vms_and_its_services() -> None:
    vms = {"count": 2, "instance_type": "m5.large", "volume_gib": 50, "public_address": 1}
    tiers: list[dict[str, object]] = [
        *({"name": name, **vms} for name in ("ZooKeeper", "λFS clients", "EKS core-nodes")),
        {"name": "network", "nat_gateways": 1, "public_address": 1},
        {"name": "EKS", "eks_clusters": 1, "load_balancers": 1},
    ]
    expected = 100 * 0.08 + 730 * (0.045 + 0.005 + 0.1 + 0.025)
    assert aws_planned_costs(tiers, "us-east-1")["stopped_per_month"] == round(expected, 2)


@pytest.mark.parametrize(
    ("end", "hourly"), [("", 0.1), ("2999-03-27T00:00:00+00:00", 0.1), ("2020-03-27T09:00:00+09:00", 0.6)]
)
def test_extended_support_is_billed_after_standard_support_even_when_stopped(end, hourly):
    costs = aws_costs({"eks_clusters": [{"end_of_standard_support": end}]}, "us-east-1")
    assert (costs["per_hour"], costs["stopped_per_month"]) == (hourly, round(730 * hourly, 2))


@pytest.mark.parametrize(
    ("prices", "per_hour", "basis"),
    [({"spot_instances": {"r5.4xlarge": 0.4}}, 0.4, "current Spot prices"), ({}, 1.008, "upper limit")],
)
def test_a_spot_instance_costs_its_current_price_or_a_stated_limit(prices, per_hour, basis):
    vm = {"id": "i-1", "tags": {}, "state": "running", "instance_type": "r5.4xlarge", "instance_lifecycle": "spot"}
    planned = aws_planned_costs([{"name": "one", "instance_type": "r5.4xlarge", "spot": True}], "us-east-1", prices)
    for costs in (planned, aws_costs({"instances": [vm]}, "us-east-1", prices)):
        assert costs["per_hour"] == per_hour
        assert basis in costs["source"]
        assert costs["source"].startswith("the collection's price list")
