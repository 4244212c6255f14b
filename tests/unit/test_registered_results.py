"""A skipped task registers `skipped`, which must not replace a result that later tasks read."""

from __future__ import annotations

from collections import defaultdict
from pathlib import Path

import pytest
import yaml

from tests.repository import PLAYBOOK_FILES, ROOT, playbook_file
from tests.unit.playbook_tasks import ENTRY_POINTS, Task, tasks_of
from tests.unit.static_hosts import play, write_inventory

CONSTANT = (
    "lambdafs_eks | bool",
    "__lambdafs_on_aws",
    "__file_system_is_first",
    "intersect(__upgraded_groups) | length > 0",
)
"""Conditions that do not change for a host during a run. Where one is false, there is no earlier result either."""

MAY_BE_OVERWRITTEN = {
    "__aws_eks_created_addons": "finish.yml registers it again after prepare_nodes.yml, before it is read",
    "__backup_step": "read only by the next task",
    "_driver_vm_jar": "its readers are skipped with it",
    "__driver_vm_software_plan": "read by the next task, which is skipped with it; other plans ignore a skipped one",
    "__driver_vm_inspected": "`skipped` means that the files were not compared, so they are written",
    "__eks_openwhisk_api": "skipped only if the earlier result is no response either",
    "__eks_openwhisk_iam": "registered earlier only if the certificate is due, and then this is not skipped",
    "__eks_openwhisk_balancer": "skipped only without a cluster, and then there is no earlier result",
    "_eks_openwhisk_listed_releases": "skipped only without a cluster, and then there is no earlier result",
    "__eks_openwhisk_identified": "read only by the tasks that follow the same import",
    "__eks_openwhisk_secrets": "read only by the tasks that follow the same import",
    "_eks_openwhisk_registered": "inspect_jars.yml queries it only if there is no earlier result",
    "_file_system_kept": "skipped only if the API does not respond, and then nothing is registered with it",
    "__file_system_namespace": "read only by the tasks that follow the same import",
    "__file_system_written": "read only by the tasks that follow the same import",
    "__ndb_datanode_job": "read only by the task that registers it",
    "__scope_checked": "read only by the next task, which is skipped with it",
    "__state_identity": "read only by the tasks that follow the same import",
    "_state_release": "no playbook skips it before the first checkpoint, or before it creates a security group",
    **dict.fromkeys(
        (
            "__eks_openwhisk_callers",
            "__eks_openwhisk_cluster",
            "__eks_openwhisk_configured",
            "__eks_openwhisk_registration",
            "__eks_openwhisk_stopped",
            "__eks_openwhisk_stored_environment",
            "_eks_openwhisk_git",
            "_eks_openwhisk_release",
        ),
        "renew.yml has an earlier result only from turning off an experiment's cache, and does not depend on it",
    ),
}


def overwritten(playbook: Path) -> dict[str, set[str]]:
    """Each variable that a skipped task can overwrite, with the conditions that skip it."""
    earlier: dict[str, list[Task]] = defaultdict(list)
    found: dict[str, set[str]] = defaultdict(set)
    for task in tasks_of(playbook):
        if name := task.content.get("register"):
            for other in earlier[name]:
                for condition in task.inherited - other.inherited - other.included_if:
                    if not condition.partition(" # ")[0].endswith(CONSTANT):
                        found[name].add(condition)
            earlier[name].append(task)
    return found


def test_no_skipped_task_overwrites_a_result_that_is_read_later():
    """Use include_tasks or `meta: end_play` instead of `when` on an import, or register under another name."""
    found = {}
    for name in ENTRY_POINTS:
        found |= overwritten(ROOT / "playbooks" / f"{name}.yml")
    assert {name: conditions for name, conditions in found.items() if name not in MAY_BE_OVERWRITTEN} == {}
    assert MAY_BE_OVERWRITTEN.keys() - found.keys() == set()


@pytest.mark.parametrize(
    ("playbook", "expected"),
    [
        (
            "- {ansible.builtin.import_playbook: part.yml, when: a}\n" * 2,
            {"found"},
        ),
        ("[{tasks: [{register: found}, {ansible.builtin.import_tasks: tasks.yml, when: a}]}]", {"found"}),
        ("[{tasks: [{register: found}, {block: [{register: found}], when: [a]}]}]", {"found"}),
        ("[{tasks: [{register: found}, {ansible.builtin.include_tasks: tasks.yml, when: a}]}]", set()),
    ],
    ids=["repeated playbook", "import", "block", "include"],
)
def test_the_check_knows_which_conditions_are_inherited(tmp_path, playbook, expected):
    (tmp_path / "tasks.yml").write_text("[{register: found}]")
    (tmp_path / "part.yml").write_text("[{tasks: [{register: found}]}]")
    (tmp_path / "main.yml").write_text(playbook)
    assert overwritten(tmp_path / "main.yml").keys() == expected


def test_a_conditionally_imported_playbook_can_be_skipped_on_every_host(tmp_path):
    """Ansible evaluates a task's loop before its condition, so the loop sees the results of the skipped tasks."""
    entries = [entry for path in PLAYBOOK_FILES for entry in yaml.safe_load(path.read_text(encoding="utf-8"))]
    names = sorted({Path(entry["ansible.builtin.import_playbook"]).stem for entry in entries if "when" in entry})
    assert "configure" in names
    imports = [{"import_playbook": str(playbook_file(name)), "when": False} for name in names]
    (tmp_path / "skipped.yml").write_text(yaml.safe_dump(imports))
    tiers = yaml.safe_load((ROOT / "inventory/lambdafs.aws_ec2.yml").read_text(encoding="utf-8"))["groups"]
    inventory = write_inventory(tmp_path, {tier: [f"{tier}-0"] for tier in tiers}, [f"{tier}-0" for tier in tiers])
    code, output = play(tmp_path / "skipped.yml", inventory, "-e", "lambdafs_index=0")
    assert code == 0, output
