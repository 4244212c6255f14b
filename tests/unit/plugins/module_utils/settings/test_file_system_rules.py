"""Rules for the settings of the two file systems."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.rules import (
    settings_problems,
    shared_database_warnings,
)

SHARED = {"lambdafs_eks": True, "lambdafs_ndb_database": "one", "lambdafs_hopsfs_database": "one"}


@pytest.mark.parametrize(
    ("changes", "running", "stale"),
    [
        ({"lambdafs_hopsfs_namenode_count": ""}, 1, ["locks"]),
        ({"lambdafs_hopsfs_namenode_count": "", "lambdafs_namenode_cache": True}, 0, []),
        ({"lambdafs_hopsfs_namenode_count": "", "lambdafs_namenode_cache": True}, 1, ["lambdafs_namenode_cache"]),
        ({"lambdafs_hopsfs_namenode_count": "0", "lambdafs_namenode_cache": True}, 1, []),
        ({"lambdafs_hopsfs_namenode_count": "10", "lambdafs_hopsfs_cache": True}, 0, ["lambdafs_hopsfs_cache"]),
        ({"lambdafs_hopsfs_database": "other", "lambdafs_hopsfs_cache": True}, 1, []),
        ({"lambdafs_eks": False, "lambdafs_hopsfs_cache": True}, 1, []),
    ],
)
def test_a_database_that_two_live_systems_serve_gets_a_warning(
    changes: dict[str, Any], running: int, stale: list[str]
) -> None:
    warnings = shared_database_warnings(SHARED | changes, running)
    assert [warning.partition(";")[0].split()[-1] for warning in warnings] == stale


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("lambdafs_random_http_percent", 101.0),
        ("lambdafs_random_http_percent", -1.0),
        ("lambdafs_random_http_percent", float("nan")),
        ("lambdafs_hopsfs_handlers", 0),
    ],
)
def test_a_value_out_of_range_is_rejected(name: str, value: float) -> None:
    (problem,) = settings_problems({name: value})
    assert problem.startswith(f"{name} is {value}; expected")
