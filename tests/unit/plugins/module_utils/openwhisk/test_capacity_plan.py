"""The NameNodes' limits and concurrency, and the warnings about the pools and NDB's API slots."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import Nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity_plan import capacity_plan

from tests.unit.plugins.module_utils.openwhisk.test_capacity import KIND, R5_4XLARGE
from tests.unit.roles.role_templates import Roles


def plan(nodes=8, settings=None, room=R5_4XLARGE, **arguments):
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
        "limit": value("eks_openwhisk_namenode_limit"),
        "write_limit": value("eks_openwhisk_namenode_write_limit"),
        "write_only_deployments": value("lambdafs_write_only_deployments"),
        "used_deployments": 0,
        "mixed_load": True,
        "kind": KIND,
        "runtimes": {},
        "pool_memory_mb": 0,
        "prefix": "namenode",
        "scheduler": False,
    }
    return capacity_plan(given | arguments, lambda: Nodes("r5.4xlarge", nodes, room))


def limits(result):
    return list(result["queue"]["limits"].values())


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ({}, [2] * 20),
        ({"nodes": 9}, [2] * 18 + [4] * 2),
        ({"nodes": 9, "write_only_deployments": 0}, [2] * 20),
        ({"limit": 1}, [1] * 20),
        ({"write_limit": 11}, [1] * 18 + [11] * 2),
        ({"limit": 2, "write_limit": 1}, [2] * 18 + [1] * 2),
        ({"mixed_load": False}, [2] * 18 + [11] * 2),
        ({"mixed_load": False, "used_deployments": 5}, [12] * 3 + [18] * 2 + [1] * 15),
        ({"pool_memory_mb": 20_000_000}, [2] * 20),
        ({"pool_memory_mb": 800_512}, [2] * 20),
        ({"pool_memory_mb": 500_000}, [1] * 18 + [3] * 2),
        (
            {"runtimes": {"a": [{"kind": KIND, "stemCells": [{"initialCount": 1, "memory": "20000 MB"}]}]}},
            [1] * 18 + [10] * 2,
        ),
        ({"deployments": 1}, [40]),
        ({"deployments": 0}, []),
    ],
)
def test_the_deployments_share_the_room_that_the_given_limits_leave(arguments, expected):
    result, warnings = plan(**arguments)
    assert (limits(result), result["concurrency"], warnings) == (expected, 4, [])


@pytest.mark.parametrize(
    "arguments",
    [{"limit": 3}, {"write_limit": 12}, {"limit": 2, "pool_memory_mb": 500_000}, {"limit": 3, "mixed_load": False}],
)
def test_limits_that_do_not_fit_are_rejected(arguments):
    with pytest.raises(ValueError, match="lower eks_openwhisk_namenode_limit"):
        plan(**arguments)


@pytest.mark.parametrize(
    ("arguments", "setting"),
    [
        ({"scheduler": True}, "_scheduler"),
        ({"invokers": 3}, "_replicas"),
        ({"pool_memory_mb": 100_000}, "_pool_memory"),
        ({"pool_memory_mb": 800_000}, "_pool_memory_mb to 800512"),
    ],
)
def test_limits_that_are_not_guaranteed_are_used_with_a_warning(arguments, setting):
    result, (warning,) = plan(**arguments)
    assert setting in warning and sum(limits(result)) <= max(result["room"], 20)


@pytest.mark.parametrize(("arguments", "concurrency"), [({"max_concurrency": 1}, 1), ({"concurrency": 22}, 22)])
def test_the_concurrency_follows_the_settings(arguments, concurrency):
    result, warnings = plan(**arguments)
    assert (result["concurrency"], result["queue"]["concurrency"], warnings) == (concurrency, concurrency, [])


@pytest.mark.parametrize("name", ["concurrency", "limit", "write_limit"])
def test_a_negative_number_is_rejected(name):
    with pytest.raises(ValueError, match=f"{name} is -1"):
        plan(**{name: -1})


def test_a_concurrency_above_what_the_default_image_accepts_is_used_with_a_warning():
    result, (warning,) = plan(concurrency=100)
    assert result["concurrency"] == 100
    assert "at most 50" in warning


def test_more_namenodes_than_api_slots_are_reported_and_the_advice_works():
    result, (warning,) = plan(nodes=32)
    assert sum(limits(result)) == 110
    assert "160 NameNodes, expected at most the 110 API slots" in warning
    assert plan(nodes=32, settings={"ndb_mgmd_reserved_datanodes": "92"})[1] == []
    assert plan(nodes=22, settings={"lambdafs_hopsfs_namenode_count": 1})[1]
