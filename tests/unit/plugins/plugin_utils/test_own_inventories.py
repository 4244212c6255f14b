"""A checkout with the user's own machines does not reach AWS by default, and shares no settings with it."""

from __future__ import annotations

import re
import shutil

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.own_inventories import (
    root_inventory_problem,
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
    ("file", "option"), [("inventory/own/hosts.yml", "-i inventory/own "), ("hosts.yml", "-i inventory/own")]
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


def test_an_inventory_in_the_root_is_rejected_until_it_is_moved(root):
    shutil.copy(ROOT / "examples/own_machines.yml", root / "mine.yml")
    assert root_inventory_problem(root, [AWS]) == ""
    assert "mine.yml" in root_inventory_problem(root, ["mine.yml"])
    (root / "mine.yml").rename(root / "hosts.yml")
    assert "hosts.yml" in root_inventory_problem(root, [AWS])
    (root / "hosts.yml").rename(root / "inventory/own/hosts.yml")
    assert root_inventory_problem(root, ["inventory/own"]) == ""
