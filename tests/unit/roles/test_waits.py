"""A wait leaves its failure to a task that quotes the service's log. A crashed module returns no message to quote."""

from itertools import pairwise

import yaml

from tests.repository import ROOT
from tests.unit.playbook_tasks import static_tasks
from tests.unit.static_hosts import play, write_inventory

CRASH = """#!/usr/bin/python
from ansible.module_utils.basic import AnsibleModule
AnsibleModule({})
raise KeyError("unexpected")
"""


def waits():
    """The result's name and the failure condition of each wait that has one."""
    return {
        (task["register"], task["failed_when"])
        for file in ROOT.glob("roles/*/tasks/*.yml")
        for task, following in pairwise(one.content for one in static_tasks(file))
        if "failed_when" in task and (task["name"].startswith("Wait") or "lambdafs.cluster._failed_wait" in following)
    }


def test_a_wait_fails_if_its_module_crashes(tmp_path):
    (tmp_path / "library").mkdir()
    (tmp_path / "library/crash.py").write_text(CRASH, encoding="utf-8")
    tasks = [
        {"name": name, "crash": {}, "register": name, "failed_when": condition, "ignore_errors": True}
        for name, condition in sorted(waits())
    ]
    playbook = tmp_path / "play.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]), "utf-8")
    _code, output = play(playbook, write_inventory(tmp_path, {}), ANSIBLE_STDOUT_CALLBACK="default")
    assert tasks and f"ignored={len(tasks)}" in output.split(), output
