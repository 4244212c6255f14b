"""Every playbook that can add billed resources prepares the cost report before it adds one."""

from __future__ import annotations

from tests.repository import ROOT
from tests.unit.playbook_tasks import ENTRY_POINTS, tasks_of

REPORT = ROOT / "playbooks/plays/cost_report.yml"
ROLES = ("aws_compute", "aws_eks", "aws_network", "aws_scaling", "eks_openwhisk")
ADDING = {ROOT / "roles" / role / "tasks" / "main.yml" for role in ROLES}


def test_the_report_is_prepared_before_any_aws_resource_is_touched():
    first = {}
    for name in ENTRY_POINTS:
        # After an experiment, any playbook may give the existing release its former values, which adds nothing
        tasks = tasks_of(ROOT / "playbooks" / f"{name}.yml")
        files = [task.file for task in tasks if not any("caches_to_turn_off" in one for one in task.included_if)]
        if ADDING.intersection(files):
            first[name] = next(file for file in files if file == REPORT or file.parents[1].name in ROLES)
    assert first == dict.fromkeys(("experiment", "renew", "scale", "site", "start", "upgrade"), REPORT)
