"""The NameNodes' concurrency, and the warnings about the pools and NDB's API slots."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._capacity_plan import capacity_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import Nodes

from tests.unit.plugins.module_utils.openwhisk.test_capacity import KIND, R5_4XLARGE
from tests.unit.roles.role_templates import Roles


def plan(nodes=8, settings=None, **arguments):
    """The plan for the role's defaults at the size paper."""
    value = Roles("settings", "eks_openwhisk", groups={}, **settings or {}).value
    given = {
        "deployments": value("lambdafs_namenode_deployments"),
        "memory_mb": value("eks_openwhisk_namenode_memory_mb"),
        "millicpus": value("eks_openwhisk_namenode_millicpus"),
        "invokers": value("eks_openwhisk_invoker_replicas"),
        "concurrency": value("eks_openwhisk_namenode_concurrency"),
        "max_concurrency": value("eks_openwhisk_concurrency_limits")["max"],
        "api_slots": value("__eks_openwhisk_api_slots"),
        "kind": KIND,
        "runtimes": {},
        "pool_memory_mb": 0,
        "prefix": "namenode",
        "scheduler": False,
    }
    return capacity_plan(given | arguments, lambda: Nodes("r5.4xlarge", nodes, R5_4XLARGE))


@pytest.mark.parametrize("millicpus", [1000, 2000, 3000])
def test_with_the_defaults_the_requests_of_nine_clients_ask_for_no_more_namenodes_than_fit(millicpus):
    result, warnings = plan(millicpus=millicpus)
    assert warnings == []
    for_one_deployment = -(-9 * 50 // result["concurrency"])
    assert 19 + for_one_deployment == result["namenodes"]


@pytest.mark.parametrize(
    ("arguments", "concurrency"),
    [
        ({"deployments": 40}, 50),
        ({"millicpus": 5000}, 50),
        ({"deployments": 40, "max_concurrency": 30}, 30),
        ({"nodes": 200, "api_slots": None}, 4),
        ({"scheduler": True}, 4),
        ({"concurrency": 50}, 50),
    ],
)
def test_the_concurrency_stays_within_its_bounds_and_follows_the_setting(arguments, concurrency):
    result, warnings = plan(**arguments)
    assert (result["concurrency"], warnings) == (concurrency, [])


def test_a_concurrency_that_can_thrash_is_used_with_a_warning():
    result, (warning,) = plan(concurrency=4)
    assert (result["concurrency"], "expected 22" in warning) == (4, True)
    with pytest.raises(ValueError, match="concurrency is -1"):
        plan(concurrency=-1)


def test_a_concurrency_above_what_the_default_image_accepts_is_used_with_a_warning():
    result, (warning,) = plan(concurrency=100)
    assert (result["concurrency"], "at most 50" in warning) == (100, True)
    assert "expected 50" in plan(deployments=40, concurrency=4)[1][0]


def test_more_namenodes_than_api_slots_are_reported_and_the_advice_works():
    (warning,) = plan(nodes=32)[1]
    assert "160 NameNodes, expected at most the 110 API slots" in warning
    assert plan(nodes=32, settings={"ndb_mgmd_reserved_datanodes": "92"})[1] == []
    assert plan(nodes=22, settings={"lambdafs_hopsfs_namenode_count": 1})[1]
