"""Which tags a run gives to resources, depending on whether lambdafs_tags is set."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.roles.role_templates import Roles

OWNER = {"Project": "LambdaFS", "Cluster": "ours"}
# Backup is somebody else's. Old was removed from the setting, and is still in a launch template of EKS
TAGS = OWNER | {"Name": "vms", "UserTags:0": "Cost%20Center,Old", "Cost Center": "7", "Backup": "daily"}
LISTING = {"resources": {"security_groups": [{"group_name": "vms", "tags": TAGS}]}}


def tags(**given: Any) -> Any:
    names = {"lambdafs_cluster_name": "ours", "lambdafs_security_group_name": "vms"}
    return Roles("settings", **names, **given).value("__lambdafs_tags")


@pytest.mark.parametrize("listed_by", ["_state_release", "_aws_compute_found"])
@pytest.mark.parametrize("given", [{}, {"lambdafs_tags": None}], ids=["unset", "blank"])
def test_without_the_setting_the_deployment_keeps_its_tags(given: dict[str, None], listed_by: str) -> None:
    assert tags(**given, **{listed_by: LISTING}) == OWNER | {"Cost Center": "7"}


def test_a_task_that_a_driver_delegates_keeps_them_too() -> None:
    assert tags(hostvars={"localhost": {"_state_release": LISTING}}) == OWNER | {"Cost Center": "7"}


@pytest.mark.parametrize(("typed", "meant"), [({}, {}), ("{}", {}), ("Grant=1", {"Grant": "1"})])
def test_the_setting_replaces_them(typed: object, meant: dict[str, str]) -> None:
    assert tags(lambdafs_tags=typed, _state_release=LISTING) == OWNER | meant


def test_a_new_deployment_has_none() -> None:
    assert tags() == OWNER
