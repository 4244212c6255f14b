"""A role is called only through the entry points in its README, and its main.yml has the steps that site.yml calls."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

from tests.repository import PLAYBOOK_FILES, ROOT
from tests.unit.playbook_tasks import role_calls, short_name, static_tasks, tasks_of

ROLES = ROOT / "roles"

ONLY_IN_SITE = {
    "benchmark": "mount",
    "driver_vm": "check_build record skip_unchanged verify inspect_build",
    "ndb_datanode": "check_resize wait new_nodes",
    "ndb_mgmd": "check_resize mount record_node_groups verify",
    "ndb_sql": "health mount password retire grow schema discard_old_password verify",
    "zookeeper": "wait mount tree remove_member inspect_surplus verify",
}
"""The roles that site.yml runs step by step, with the entry points that it calls in addition to the steps of main."""

ONLY_IN_MAIN = {"Check the length of the database password"}
"""site.yml checks the SQL nodes before it generates the password."""


@cache
def entry_points() -> set[Path]:
    found = set(ROLES.glob("*/tasks/main.yml"))
    for page in ROLES.glob("*/README.md"):
        table = page.read_text("utf-8").partition("\n| entry point |")[2].partition("\n\n")[0]
        names = [name for row in table.splitlines()[2:] for name in re.findall(r"`(\w+)`", row.split("|")[1])]
        found |= {page.parent / "tasks" / f"{name}.yml" for name in names}
    return found


@cache
def called_by_site() -> list[str]:
    """The entry points in the order of their first call."""
    return list(dict.fromkeys(short_name(file) for _task, file in role_calls(ROOT / "playbooks/site.yml")))


def steps_of(file: Path) -> Iterator[str]:
    """The entry points that a task file shares with site.yml, and the names of its other tasks."""
    for task in static_tasks(file):
        if task.file != file or "block" in task.content:
            continue
        if not task.called:
            yield task.content["name"]
        for called in task.called:
            yield from [short_name(called)] if short_name(called) in called_by_site() else steps_of(called)


def test_every_entry_point_exists_and_has_no_private_name() -> None:
    assert [short_name(file) for file in entry_points() if not file.is_file() or file.name.startswith("_")] == []


def test_playbooks_call_only_entry_points() -> None:
    called = {file for playbook in PLAYBOOK_FILES for _task, file in role_calls(playbook)}
    assert sorted(map(short_name, called - entry_points())) == []


def test_roles_call_only_the_entry_points_of_other_roles() -> None:
    tasks = [task for file in ROLES.glob("*/tasks/*.yml") for task in static_tasks(file)]
    called = {file for task in tasks for file in task.called if file.parent != task.file.parent}
    assert sorted(map(short_name, called - entry_points())) == []


@pytest.mark.parametrize("role", ONLY_IN_SITE)
def test_main_has_the_steps_of_site_in_the_same_order(role: str) -> None:
    steps = [step for step in steps_of(ROLES / role / "tasks/main.yml") if step not in ONLY_IN_MAIN]
    assert steps == [step for step in called_by_site() if step in steps]
    others = {step for step in called_by_site() if step.startswith(f"{role}/")} - {*steps, f"{role}/main"}
    assert others == {f"{role}/{name}" for name in ONLY_IN_SITE[role].split()}


def test_the_playbooks_run_the_main_of_every_other_role() -> None:
    reached = {task.file for playbook in PLAYBOOK_FILES for task in tasks_of(playbook)}
    others = {main.parents[1].name for main in ROLES.glob("*/tasks/main.yml") if main not in reached}
    assert others <= {*ONLY_IN_SITE, "delegation"}  # a dependency of the public roles
