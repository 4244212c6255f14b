"""A wait leaves its failure to a task that quotes the service's log, and that notices the failure by its message."""

import json
from itertools import pairwise

import yaml
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.job_action import JobAction

from tests.repository import ROOT
from tests.unit.actions import has_action
from tests.unit.playbook_tasks import static_tasks
from tests.unit.static_hosts import play, write_inventory

OURS = "lambdafs.cluster."
CRASH = """#!/usr/bin/python
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.failure_message import reports_errors

def main():
    module = AnsibleModule({"password": {"no_log": True}})
    raise KeyError(f"row of {module.params['password']}")

%s()
"""


def waits():
    return [
        task
        for file in ROOT.glob("roles/*/tasks/*.yml")
        for task, following in pairwise(one.content for one in static_tasks(file))
        if "failed_when" in task and (task["name"].startswith("Wait") or f"{OURS}_failed_wait" in following)
    ]


def run(directory, tasks):
    (directory / "library").mkdir()
    for name, called in (("crash", "main"), ("decorated", "reports_errors(main)")):
        (directory / f"library/{name}.py").write_text(CRASH % called, encoding="utf-8")
    playbook = directory / "play.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": tasks}]), "utf-8")
    return play(playbook, write_inventory(directory, {"vms": ["vm"]}), ANSIBLE_STDOUT_CALLBACK="default")


def test_a_wait_of_another_collection_fails_if_its_module_crashes(tmp_path):
    tasks = [
        {"crash": {}, "register": task["register"], "failed_when": task["failed_when"], "ignore_errors": True}
        for task in waits()
        if task["failed_when"] != "false"
    ]
    _code, output = run(tmp_path, tasks)
    assert tasks and f"ignored={len(tasks)}" in output.split(), output


def test_a_wait_that_never_fails_uses_an_action_that_always_has_a_message():
    modules = {next(key for key in task if "." in key) for task in waits() if task["failed_when"] == "false"}
    assert modules and all(has_action(name, JobAction) for name in modules)


def test_a_failure_has_a_message_whether_the_module_raises_or_cannot_be_loaded(tmp_path):
    (broken := tmp_path / "broken").mkdir()
    (broken / "pymysql.py").write_text("raise RuntimeError", encoding="utf-8")
    unloadable = {f"{OURS}ndb_cluster_info": {"connectstring": ""}, "environment": {"PYTHONPATH": str(broken)}}
    stored = {"dest": str(tmp_path / "messages"), "content": "{{ [raised.msg, unloaded.msg] | to_json }}"}
    tasks = [
        {"decorated": {"password": "s3cret"}, "register": "raised", "failed_when": False},
        {**unloadable, "register": "unloaded", "failed_when": False},
        {"copy": stored},
    ]
    code, output = run(tmp_path, tasks)
    assert code == 0, output
    raised, unloaded = json.loads((tmp_path / "messages").read_bytes())
    assert "KeyError" in raised and "row of" in raised and "s3cret" not in raised
    assert "ndb_cluster_info" in unloaded


def test_every_module_reports_its_exceptions():
    texts = {path.stem: path.read_text("utf-8") for path in ROOT.glob("plugins/modules/*.py")}
    assert [name for name, text in texts.items() if "def main(" in text and "@reports_errors\n" not in text] == []
