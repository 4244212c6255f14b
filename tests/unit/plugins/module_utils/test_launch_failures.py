"""When a wait for an Auto Scaling group ends early, and what it then advises."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.launch_failures import (
    lasting_failure,
    launch_problem,
)

START = datetime(2026, 1, 1, tzinfo=UTC)
FLEET = "You've reached your quota for maximum Fleet Requests for this account. Launching EC2 instance failed."
SPOT = "There is no Spot capacity available that matches your request. Launching EC2 instance failed."
SHORTAGE = "We currently do not have sufficient r5.large capacity in the Availability Zone you requested (us-east-1a)."
UNKNOWN = "The security group 'sg-1' does not exist in VPC 'vpc-1'. Launching EC2 instance failed."


def activity(second, text="", status="Failed"):
    return {"StatusCode": status, "StatusMessage": text, "StartTime": START + timedelta(seconds=second)}


@pytest.mark.parametrize(
    ("activities", "ends_at"),
    [
        ([activity(5, FLEET)], 5),
        ([activity(-10, FLEET)], 30),
        ([activity(5, SPOT)], 35),
        ([activity(20, SHORTAGE), activity(5, SHORTAGE), activity(1, status="Successful")], 35),
        ([activity(5, UNKNOWN)], 125),
        ([activity(5, UNKNOWN)] * 20, 120),
        ([activity(-60, FLEET)], None),
        ([activity(9, status="PreInService"), activity(5, FLEET)], None),
        ([], None),
    ],
)
def test_the_wait_ends_as_soon_as_another_attempt_is_unlikely_to_help(activities, ends_at):
    ended = (
        second for second in range(5, 900) if lasting_failure(activities, START, START + timedelta(seconds=second))
    )
    assert next(ended, None) == ends_at


@pytest.mark.parametrize(
    ("text", "is_spot", "expected"),
    [
        (SPOT, True, "lambdafs_spot"),
        (SHORTAGE, True, "lambdafs_spot"),
        ("Max spot instance count exceeded.", True, "lambdafs_spot"),
        (SHORTAGE, False, "lambdafs_client_instance_type"),
        (FLEET, True, "AWS Support"),
        (UNKNOWN, False, UNKNOWN),
    ],
)
def test_the_advice_fits_the_cause(text, is_spot, expected):
    assert expected in launch_problem(text, {"Component": "LambdaFSClientVM"}, is_spot)
