"""The values that the playbooks compute for each VM."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from tests.unit.roles.role_templates import Roles


@pytest.mark.parametrize(("minutes", "young"), [(0, True), (14, True), (16, False), (10000, False)])
def test_a_vm_may_be_booting_for_15_minutes(minutes: int, young: bool) -> None:
    started = datetime.now(UTC) - timedelta(minutes=minutes)
    for given in (started, started.isoformat(timespec="seconds")):  # the inventory's type, and a text in AWX
        assert Roles("values", ec2_launch_time=given).value("__lambdafs_may_be_booting") is young


def test_a_vm_of_another_inventory_is_waited_for() -> None:
    assert Roles("values").value("__lambdafs_may_be_booting") is True
