"""The size of a deployment provides defaults, and explicit settings take precedence."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.costs import aws_planned_costs
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.upstream import SETTINGS as UPSTREAM
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import read_role_options

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

FOLLOWS = {
    "lambdafs_namenode_deployments": (20, 4),
    "lambdafs_ndb_datanode_count": (4, 2),
    "lambdafs_ndb_datanode_instance_type": ("r5.4xlarge", "m5.large"),
    "lambdafs_ndb_datanode_data_volume_gib": (256, 32),
    "lambdafs_eks_core_count": (3, 2),
    "lambdafs_eks_core_max_count": (3, 2),
    "lambdafs_eks_invoker_count": (8, 1),
    "eks_openwhisk_namenode_memory_mb": (20000, 10000),
}
IMAGES = [
    "zookeeper",
    "ndb_mgmd",
    "ndb_datanode_type1",
    "ndb_datanode_type2",
    "ndb_sql",
    "driver_lambdafs",
    "driver_hopsfs",
]


def settings(**given: Any) -> Roles:
    return Roles("settings", "eks_openwhisk", "preflight", groups={}, preflight_images={}, **given)


def costs(region: str = "us-east-1", **given: Any) -> dict[str, Any]:
    return aws_planned_costs(settings(**given).value("__preflight_paid"), region)


@pytest.mark.parametrize("name", FOLLOWS)
def test_defaults_follow_the_size(name: str) -> None:
    assert (settings().value(name), settings(lambdafs_size="trial").value(name)) == FOLLOWS[name]


@pytest.mark.parametrize("name", FOLLOWS)
def test_an_explicit_setting_takes_precedence(name: str) -> None:
    assert settings(**{"lambdafs_size": "trial", name: 7}).value(name) == 7


def test_an_upstream_setting_takes_precedence() -> None:
    given = {theirs: 7 for theirs, ours in UPSTREAM.items() if ours in FOLLOWS}
    assert len(given) == 4
    found = settings(lambdafs_size="trial", **given)
    assert {found.value(UPSTREAM[name]) for name in given} == {7}


@pytest.mark.parametrize("region", ["us-east-1", "us-west-2", "eu-west-1", "eu-central-1", "ap-northeast-1"])
def test_a_trial_costs_less_than_2_dollars_an_hour(region: str) -> None:
    assert 1 < costs(region, lambdafs_size="trial")["per_hour"] < 2


def test_costs_follow_the_settings() -> None:
    paper = costs()
    assert paper["unknown"] == []
    assert paper["per_hour"] > 19
    assert costs(lambdafs_eks=False)["per_hour"] < paper["per_hour"] - 9
    clients = costs(lambdafs_client_count="2")["per_hour"] - paper["per_hour"]
    assert clients == pytest.approx(2 * (1.008 + 0.005 + 64 * 0.08 / 730), abs=0.001)


def test_a_scaling_group_without_a_count_keeps_its_size() -> None:
    def clients(count: object) -> int:
        roles = Roles("settings", "preflight", preflight_images={}, groups={"client_lambdafs": ["a", "b"]})
        roles.variables["lambdafs_client_count"] = count
        found = {tier["name"]: tier.get("count") for tier in roles.value("__preflight_paid")}
        number: int = found["λFS clients"]
        return number

    assert [clients(count) for count in ("", 0, "0", 3)] == [2, 0, 0, 3]


def test_the_descriptions_give_the_table_of_sizes() -> None:
    roles, sizes = read_role_options(ROOT / "roles"), settings().value("__lambdafs_sizes")
    assert list(sizes) == roles["settings"]["lambdafs_size"]["choices"]
    assert sizes["paper"].keys() == sizes["trial"].keys()
    for name, paper in sizes["paper"].items():
        option = roles["settings"].get(f"lambdafs_{name}") or roles["eks_openwhisk"][f"eks_openwhisk_{name}"]
        assert f"V({paper}) by default, V({sizes['trial'][name]}) with " in " ".join(option["description"])


def test_a_tier_takes_its_settings_as_they_are_typed() -> None:
    settings = Roles(
        "settings",
        groups={},
        preflight_images={name: {"id": f"ami-{name}"} for name in IMAGES},
        lambdafs_size="trial",
        lambdafs_ndb_datanode_count="6",
        lambdafs_ndb_datanode_private_ips="10.0.1.4, 10.0.1.5",
        lambdafs_ndb_datanode_root_volume_gib="40",
        lambdafs_data_volume_iops=4000,
    )
    assert settings.value("__lambdafs_vm_tiers[2]") == {
        "name": "ndb_datanode",
        "component": "NDB_DataNodeVM",
        "vm_name": "ndb-datanode-type{type}-{index}",
        "types": 2,
        "images": [{"id": "ami-ndb_datanode_type1"}, {"id": "ami-ndb_datanode_type2"}],
        "instance_type": "m5.large",
        "private_ips": ["10.0.1.4", "10.0.1.5"],
        "count": 6,
        "root_volume_gib": 40,
        "data_volume_gib": 32,
        "performance": {"root": {"iops": 0, "throughput": 0}, "data": {"iops": 4000, "throughput": 0}},
        "shrink": "never",
    }


@pytest.mark.parametrize("value", ["20GB", "inf", [20]])
def test_a_size_that_is_not_a_number_is_reported_by_name(value: Any) -> None:
    settings = Roles("settings", groups={}, lambdafs_zookeeper_root_volume_gib=value)
    with pytest.raises(AnsibleError, match=r"lambdafs_zookeeper_root_volume_gib is .+, expected a number"):
        settings.value("__lambdafs_vm_tiers")


def test_the_estimate_includes_extended_support():
    extended = costs(_preflight_account={"eks_extended_support": True})
    assert extended["per_hour"] - costs()["per_hour"] == pytest.approx(0.5)
