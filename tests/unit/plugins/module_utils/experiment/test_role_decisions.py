"""What the role experiment checks, announces and applies for a plan."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.axis import (
    TOTAL_LIMIT,
    axis_problem,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.capacity import experiment_group_sizes
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.forecast import experiment_forecast


@pytest.mark.parametrize(
    ("system", "expected"), [("lambdafs", [8, 2, 3]), ("hopsfs", [1, 8, 5]), ("hopsfs_cache", [1, 8, 5])]
)
def test_a_point_scales_only_the_groups_of_its_system(system, expected):
    original = {"client_lambdafs": 1, "client_hopsfs": 2, "namenode_hopsfs": 3}
    assert experiment_group_sizes({"clients": 8, "hopsfs_namenodes": 5}, system, original) == dict(
        zip(original, expected, strict=True)
    )


def test_an_axis_leaves_a_deployment_for_reads():
    definition = {"namenode_deployments": [], "axis": {"lambdafs_write_only_deployments": [0, 3]}}
    assert axis_problem(definition, 4, allows_scheduler=True, overrides_limit=False) == ""
    assert "has 3, expected less than the 3" in axis_problem(
        definition, 3, allows_scheduler=True, overrides_limit=False
    )


def test_an_axis_cannot_add_deployments():
    definition = {"namenode_deployments": [2, 5]}
    assert axis_problem(definition, 5, allows_scheduler=False, overrides_limit=True) == ""
    assert "asks for 5" in axis_problem(definition, 4, allows_scheduler=True, overrides_limit=False)


@pytest.mark.parametrize(
    ("deployments", "allows_scheduler", "overrides_limit", "is_rejected"),
    [(4, True, False, False), (5, True, False, True), (4, False, False, True), (4, True, True, True)],
)
def test_openwhisk_must_be_able_to_enforce_a_total_limit(deployments, allows_scheduler, overrides_limit, is_rejected):
    definition = {"namenode_deployments": [], "axis": {TOTAL_LIMIT: [4, 8]}}
    assert bool(axis_problem(definition, deployments, allows_scheduler, overrides_limit)) is is_rejected


def planned(*, measured=True):
    return {
        "definition": {"name": "x"},
        "plan": {"left": 3, "total": 4, "warmups": 1, "preparations": 2},
        "estimate": {"seconds": 1801, "client_usd": 1.5, "measured": measured},
    }


@pytest.mark.parametrize(
    ("measured", "hourly_usd", "end"),
    [
        (True, None, ""),
        (False, None, " (a guess until the first runs have finished)"),
        (True, 4, "; about $3.50, including the $4.00 an hour that the deployment costs anyway"),
    ],
)
def test_the_forecast_has_a_cost_only_on_aws(measured, hourly_usd, end):
    start = "x: 3 of 4 runs are left, plus 1 warm-ups and 2 preparations; about 31 minutes"
    first, *afterwards = experiment_forecast(planned(measured=measured), hourly_usd).split(". ")
    assert first == start + end
    assert bool(afterwards) == bool(hourly_usd)


@pytest.mark.parametrize(
    ("stop_after", "moves_deadline", "parts"),
    [("8h", True, ["stops 8h", "$155.20"]), ("", True, ["$465.60 a day"]), ("8h", False, ["deadline_extend"])],
)
def test_the_forecast_has_the_stop_and_the_cost_until_then(stop_after, moves_deadline, parts):
    line = experiment_forecast(planned(), 19.4, stop_after, moves_deadline)
    assert [part for part in [*parts, "lambdafs_stop_after"] if part not in line] == []
