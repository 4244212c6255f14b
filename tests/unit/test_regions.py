"""Every task of an AWS module names the region, because a job of AWX has none in its environment."""

from __future__ import annotations

import yaml

from tests.repository import ROOT
from tests.unit.playbook_tasks import ENTRY_POINTS, tasks_of

OURS = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["action_groups"]["aws"]


def is_aws_module(name: str) -> bool:
    return name.startswith(("amazon.aws.", "community.aws.")) or name.removeprefix("lambdafs.cluster.") in OURS


def test_every_aws_task_has_a_region() -> None:
    tasks = [task for name in ENTRY_POINTS for task in tasks_of(ROOT / "playbooks" / f"{name}.yml")]
    calls = [(task, given) for task in tasks for name, given in task.content.items() if is_aws_module(name)]
    assert len(calls) > 50
    assert {task.content["name"] for task, given in calls if "region" not in {*given, *given.get("<<", {})}} == set()
