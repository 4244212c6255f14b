"""A role skips its tasks only if no step of its plan is pending, so every task behind the skip belongs to a step.

A task without a step would never run on a deployment that is otherwise up to date.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import dropwhile
from pathlib import Path

import pytest

from tests.repository import ROOT
from tests.unit.playbook_tasks import Task, static_tasks

NO_STEP = re.compile(r"\w+_steps\.values\(\) is not any")
ANY_STEP = re.compile(r"\w+_steps\.values\(\) is any")
ONE_STEP = re.compile(r"_steps\.(?!values\b)\w+")
CONTAINER = re.compile(r"block|ansible\.builtin\.(import_tasks|import_role)")
GATHERING = re.compile(r"ansible\.builtin\.(set_fact|meta)|[\w.]+_(info|failed_wait|host_plan)")

SERVE_EVERY_STEP = {
    "aws_network": {"Bind the state directory before the first resource is created"},
    "driver_vm": {"Check that Hadoop runs", "Check that Java runs"},
    "ndb_datanode": {
        "Record that the data directory was inspected",
        "Require that every node that may hold the only copy of data was inspected",
        "Check that no node group has lost its data",
        "Wait for the data nodes to start",
    },
    "ndb_mgmd": {
        "Validate or apply the cluster configuration (config.ini)",
        "Save a copy of config.ini on the control node",
        "Report the changes that restart the data nodes",
    },
    "ndb_sql": {"Query the numbers of known and connected data nodes"},
    "zookeeper": {"Check the metrics endpoint"},
}
"""Tasks that prepare or check the steps, and are needed only if one is pending."""


def included(task: Task) -> Path | None:
    """The task file that a task includes."""
    given = task.content.get("ansible.builtin.include_tasks")
    return task.file.parent / (given if isinstance(given, str) else given["file"]) if given else None


def without_step(tasks: Iterator[Task]) -> Iterator[str]:
    """The names of the tasks that change or check something although no step is among their conditions."""
    for task in tasks:
        if any(ONE_STEP.search(text) for text in (*task.inherited, str(task.content.get("loop", "")))):
            continue
        if file := included(task):
            yield from without_step(static_tasks(file))
        elif not any(CONTAINER.fullmatch(key) or GATHERING.fullmatch(key) for key in task.content):
            yield task.content["name"]


def skipped_without_step(file: Path) -> set[str]:
    """Those that a task file skips if no step is pending."""
    tasks = list(static_tasks(file))
    after_end = dropwhile(lambda task: not any(map(NO_STEP.fullmatch, task.inherited)), tasks)
    conditional = (task for task in tasks if any(map(ANY_STEP.fullmatch, task.inherited)))
    return {*without_step(after_end), *without_step(conditional)}


def test_every_task_behind_a_skip_belongs_to_a_step() -> None:
    """Add a step to the role's plan and make it the task's condition, or move the task before the skip."""
    found: dict[str, set[str]] = {}
    for file in ROOT.glob("roles/*/tasks/*.yml"):
        if names := skipped_without_step(file):
            found.setdefault(file.parents[1].name, set()).update(names)
    assert found == SERVE_EVERY_STEP


def test_a_role_with_steps_ends_early_only_if_none_is_pending() -> None:
    planned = [path.parents[1] for path in ROOT.glob("roles/*/vars/main.yml") if "_steps:" in path.read_text("utf-8")]
    ends = [
        task
        for role in planned
        for file in role.glob("tasks/*.yml")
        for task in static_tasks(file)
        if task.content.get("ansible.builtin.meta", "").startswith("end_")
    ]
    assert ends
    assert [task.content["name"] for task in ends if not NO_STEP.fullmatch(task.content["when"])] == []


END = "{name: end, ansible.builtin.meta: end_role, when: __a_steps.values() is not any}"
INCLUDE = "name: include, ansible.builtin.include_tasks: more.yml"


@pytest.mark.parametrize(
    ("tasks", "expected"),
    [
        (f"[{{name: before, copy: x}}, {END}, {{name: after, copy: x}}]", {"after"}),
        (f"[{END}, {{name: a, copy: x, when: __a_steps.a}}, {{name: b, copy: x, loop: __a_steps.b}}]", set()),
        (f"[{END}, {{name: gather, host_info: x}}, {{{INCLUDE}}}]", {"included"}),
        (f"[{END}, {{{INCLUDE}, when: __a_steps.a}}]", set()),
        (f"[{{{INCLUDE}, when: __a_steps.values() is any}}]", {"included"}),
    ],
)
def test_a_task_without_a_step_is_found(tmp_path: Path, tasks: str, expected: set[str]) -> None:
    (tmp_path / "more.yml").write_text("[{name: included, copy: x}]")
    (tmp_path / "main.yml").write_text(tasks)
    assert skipped_without_step(tmp_path / "main.yml") == expected
