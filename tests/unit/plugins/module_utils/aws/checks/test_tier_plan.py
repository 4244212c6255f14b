"""The instances that the preflight checks and prices."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.tier_plan import tier_plan

TIERS = "zookeeper ndb_mgmd ndb_datanode ndb_sql driver_lambdafs driver_hopsfs client hopsfs_client hopsfs_namenode"
EACH = {"count": "1", "instance_type": "m5.large", "ami": "", "root_volume_gib": "32", "disk_gib": "20"}
SETTINGS = {
    f"lambdafs_{tier}_{key}": value
    for tier in (*TIERS.split(), "eks_core", "eks_invoker")
    for key, value in EACH.items()
}
CONTEXT = {
    "eks": True,
    "eks_extended_support": False,
    "nat_gateway": True,
    "spot": False,
    "datanode_amis": [],
    "datanode_memory_mib": 4096,
    "published_images": {"ndb_datanode_type2": "ami-published"},
    "images": {},
    "groups": {"client_lambdafs": ["a", "b"]},
}


def plan(part, context=None, **settings):
    return {one["name"]: one for one in tier_plan(SETTINGS | settings, CONTEXT | (context or {}))[part]}


@pytest.mark.parametrize(
    ("amis", "images"), [([], ["", ""]), (["ami-1"], ["ami-1", "ami-1"]), (["ami-1", "ami-2"], ["ami-1", "ami-2"])]
)
def test_data_nodes_are_split_between_two_images(amis, images):
    tiers = plan("tiers", {"datanode_amis": amis}, lambdafs_ndb_datanode_count="3")
    halves = [tiers["ndb_datanode_type1"], tiers["ndb_datanode_type2"]]
    assert [one["image_id"] for one in halves] == images
    assert [(one["count"], one["published_image_id"], one["memory_mib"]) for one in halves] == [
        (1, "", 4096),
        (2, "ami-published", 4096),
    ]


def test_a_group_without_a_count_uses_quota_and_is_billed():
    assert plan("tiers", lambdafs_client_count="")["client_lambdafs"]["count"] == 2
    assert plan("billed", lambdafs_client_count="")["λFS clients"]["count"] == 2


@pytest.mark.parametrize(("image_gib", "billed_gib"), [(8, 42), (100, 110)])
def test_a_root_volume_is_at_least_as_large_as_its_image(image_gib, billed_gib):
    images = {"zookeeper": {"root_volume_gib": image_gib}}
    billed = plan("billed", {"images": images}, lambdafs_zookeeper_data_volume_gib="10")
    assert billed["ZooKeeper"]["volume_gib"] == billed_gib


def test_eks_and_the_nat_gateway_count_only_if_enabled():
    disabled = {"eks": False, "nat_gateway": False}
    assert plan("billed").keys() - plan("billed", disabled).keys() == {"EKS", "EKS core-nodes", "EKS invoker-nodes"}
    assert [plan("billed", given)["network"]["nat_gateways"] for given in ({}, disabled)] == [1, 0]
    assert [plan("tiers", given)["eks_core"]["count"] for given in ({}, disabled)] == [1, 0]


def test_only_the_auto_scaling_groups_use_spot():
    assert [name for name, one in plan("tiers", {"spot": True}).items() if one.get("spot")] == [
        "client_lambdafs",
        "client_hopsfs",
        "namenode_hopsfs",
    ]
    assert sum(one.get("spot", False) for one in plan("billed", {"spot": True}).values()) == 3
