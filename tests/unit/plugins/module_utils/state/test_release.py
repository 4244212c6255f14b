"""Which runs a deployment's release stops, and which ones update it."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.databases import TAG as DATABASES_TAG
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.release import TAG, check_release
from hypothesis import given, settings
from hypothesis import strategies as st


def check(tags, playbook="site", run_tags=("all",), check_mode=False, group_name="g", **options):
    """The result, and the values that were written. `tags` is None without a security group."""
    written = []
    params = {
        "store": {"cluster_name": "c", "project": "p", "group_name": group_name},
        "release": "0.10.0",
        "scope": {"playbook": playbook, "tags": run_tags, "is_complete": "all" in run_tags},
        "confirm_downgrade": "",
    }
    listed = [{"Key": key, "Value": value} for key, value in {"Cluster": "c", "Project": "p", **(tags or {})}.items()]
    groups = [] if tags is None else [{"GroupId": "sg-1", "GroupName": "g", "Tags": listed}]
    ec2 = SimpleNamespace(
        can_paginate=lambda _operation: False,
        describe_security_groups=lambda **_request: {"SecurityGroups": groups},
        create_tags=lambda **request: written.extend(tag["Value"] for tag in request["Tags"]),
    )
    task = SimpleNamespace(params=params | options, check_mode=check_mode, client=lambda _service: ec2)
    return check_release(task), written


@pytest.mark.parametrize("tags", [{}, {TAG: ""}, {TAG: "0.9.1"}, {TAG: "0.10.0-rc1"}])
def test_an_earlier_deployment_is_taken_over(tags):
    result, written = check(tags)
    assert (result["changed"], written) == (True, ["0.10.0"])
    assert check(tags, check_mode=True) == (result, [])


@pytest.mark.parametrize(
    ("playbook", "run_tags"),
    [("verify", ["all"]), ("backup", ["all"]), ("site", ["preflight"]), ("restore", ["drill"]), ("site", [])],
)
def test_a_run_that_configures_nothing_locks_nobody_out(playbook, run_tags):
    result, written = check({TAG: "0.9.0"}, playbook, run_tags)
    assert (result["changed"], result.get("failed"), written) == (False, None, [])


def test_a_rerun_writes_nothing():
    result, written = check({TAG: "0.10.0"})
    assert (result["changed"], result.get("pending_tags"), written) == (False, None, [])


def test_a_new_group_is_created_with_the_record():
    result, written = check(None)
    assert (result["pending_tags"], written) == ({TAG: "0.10.0"}, [])


@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        (None, {"hopsfs": "hopsfs_metadata"}),
        ({TAG: "0.10.0"}, {}),
        ({TAG: "0.10.0", DATABASES_TAG: "lambdafs=a hopsfs=b"}, {"lambdafs": "a", "hopsfs": "b"}),
    ],
    ids=["new", "of an earlier release", "recorded"],
)
def test_the_default_databases_are_those_of_the_deployment(tags, expected):
    assert check(tags)[0]["default_databases"] == expected


@pytest.mark.parametrize("confirmation", ["", "true", "another"])
@pytest.mark.parametrize("recorded", ["0.10.1", "1.0.0", "latest"])
def test_a_newer_or_unreadable_release_stops_the_run(recorded, confirmation):
    result, written = check({TAG: recorded}, "backup", confirm_downgrade=confirmation)
    assert (result["failed"], written) == (True, [])
    assert recorded in result["msg"]


def test_another_name_for_the_group_does_not_bypass_the_check():
    assert check({TAG: "1.0.0"}, group_name="other")[0]["failed"]


@pytest.mark.parametrize(
    ("playbook", "run_tags", "expected"), [("site", ["all"], ["0.10.0"]), ("site", ["ndb"], []), ("scale", ["all"], [])]
)
def test_only_a_complete_downgrade_is_recorded(playbook, run_tags, expected):
    result, written = check({TAG: "1.0.0"}, playbook, run_tags, confirm_downgrade="c")
    assert (result.get("failed"), written) == (None, expected)


def test_a_group_without_room_gives_a_warning():
    result, written = check({f"own{number}": "" for number in range(48)})
    assert (result["changed"], len(result["warnings"]), written) == (False, 1, [])


@settings(derandomize=True, max_examples=50, deadline=None)
@given(*[st.tuples(*[st.integers(0, 12)] * 3)] * 2)
def test_versions_are_compared_as_numbers(recorded, release):
    result, _written = check({TAG: ".".join(map(str, recorded))}, release=".".join(map(str, release)))
    assert result.get("failed", False) == (recorded > release)
