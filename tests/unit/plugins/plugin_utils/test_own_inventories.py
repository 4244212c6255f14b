"""A checkout with the user's own machines does not reach AWS by default, and shares no settings with it."""

from __future__ import annotations

import re
import shutil

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._own_inventories import (
    may_default_to_aws,
    shared_settings,
    unchosen_inventory_problem,
)

from tests.repository import ROOT

AWS = "inventory/lambdafs.aws_ec2.yml"


@pytest.fixture
def root(tmp_path, monkeypatch):
    shutil.copytree(ROOT / "inventory/own", tmp_path / "inventory/own", ignore=shutil.ignore_patterns("host*"))
    (tmp_path / "group_vars/all").mkdir(parents=True)
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.parametrize(
    ("file", "option"), [("inventory/own/hosts.yml", "-i inventory/own "), ("hosts.yml", "-i hosts.yml ")]
)
def test_a_run_that_names_no_inventory_is_rejected(root, file, option):
    assert unchosen_inventory_problem(root, AWS, ["site.yml"], {}) == ""
    shutil.copy(ROOT / "examples/own_machines.yml", root / file)
    for arguments in (["site.yml"], ["site.yml", "--diff", "--limit", "node1", "-tinstall", "-einvalid=1"]):
        assert option in unchosen_inventory_problem(root, AWS, arguments, {"ANSIBLE_INVENTORY": ""})


@pytest.mark.parametrize("arguments", [["-i", AWS], [f"-i{AWS}"], ["-vi", AWS], [f"--inventory={AWS}"], []])
def test_aws_can_still_be_chosen(root, arguments):
    shutil.copy(ROOT / "examples/own_machines.yml", root / "hosts.yml")
    assert unchosen_inventory_problem(root, AWS, arguments, {} if arguments else {"ANSIBLE_INVENTORY": AWS}) == ""


def test_the_manuals_export_from_the_amis_runs_beside_own_machines(root):
    shutil.copy(ROOT / "examples/own_machines.yml", root / "inventory/own/hosts.yml")
    page = (ROOT / "docs/bundle.md").read_text(encoding="utf-8")
    commands = re.findall(r"^ansible-playbook (.*@export\.yml.*)", page, re.MULTILINE)
    assert [unchosen_inventory_problem(root, AWS, command.split(), {}) for command in commands] == [""] * 3


@pytest.mark.parametrize(
    ("file", "records", "arguments", "expected"),
    [
        ("hosts.yml", ["deployment.json"], ["playbooks/backup.yml"], True),
        ("hosts.yml", ["deployment.json"], ["playbooks/teardown.yml", "-econfirm_teardown=lambdafs"], False),
        ("hosts.yml", ["deployment.json", "hosts.json"], ["site.yml"], False),
        ("hosts.yml", [], ["site.yml"], False),
        ("inventory/own/hosts.yml", ["deployment.json"], ["playbooks/backup.yml"], False),
    ],
)
def test_the_commands_of_0_6_0_still_reach_an_existing_deployment_on_aws(root, file, records, arguments, expected):
    shutil.copy(ROOT / "examples/own_machines.yml", root / file)
    (root / "state").mkdir()
    for name in records:
        (root / "state" / name).touch()
    assert may_default_to_aws(root, root / "state", arguments) is expected


def counts(root, source, is_own, is_deployed=False):
    problems, warnings = shared_settings(DataLoader(), root, [str(root / source)], is_own, is_deployed)
    assert [text for text in problems + warnings if "inventory/own" not in text or "remove" in text] == []
    return len(problems), len(warnings)


@pytest.mark.parametrize(
    ("setting", "own"),
    [("lambdafs_stop_after: 8h", (1, 0)), ("lambdafs_software: ~/aws", (1, 0)), ("zookeeper_heap_mb: 512", (0, 1))],
)
def test_an_inventory_in_the_root_shares_no_setting_silently(root, setting, own):
    shutil.copy(ROOT / "examples/own_machines.yml", root / "hosts.yml")
    assert counts(root, "hosts.yml", True) == counts(root, AWS, False) == (0, 0)
    (root / "group_vars/all/settings.yml").write_text(setting, encoding="utf-8")
    assert (counts(root, "hosts.yml", True), counts(root, AWS, False)) == (own, (1, 0))
    existing = (1, 0) if "stop_after" in setting else (0, 1)
    assert (counts(root, "hosts.yml", True, True), counts(root, AWS, False, True)) == (existing, (0, 1))
    (root / "hosts.yml").rename(root / "inventory/own/hosts.yml")
    assert counts(root, "inventory/own", True) == counts(root, AWS, False) == (0, 0)
