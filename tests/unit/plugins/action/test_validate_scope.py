"""playbooks/plays/scope.yml in real runs: no option of ansible-playbook gets past it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.repository import ROOT
from tests.unit.static_hosts import play, write_inventory

JOB = """
- ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope: {playbook: job, whole: job, parts: [first], hosts: [localhost, nodes]}
- hosts: localhost:all
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: WORKED}
      tags: [job, first]
    - ansible.builtin.debug: {msg: WORKED}
"""
OWN = """
- ansible.builtin.import_playbook: ours/job.yml
  tags: [infra]
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: OWN}
      tags: [mine]
"""


@pytest.fixture(name="inventory")
def _inventory(tmp_path: Path) -> Path:
    (tmp_path / "ours/plays").mkdir(parents=True)
    shutil.copy(ROOT / "playbooks/plays/scope.yml", tmp_path / "ours/plays")
    (tmp_path / "ours" / "job.yml").write_text(JOB, encoding="utf-8")
    (tmp_path / "own.yml").write_text(OWN, encoding="utf-8")
    return write_inventory(tmp_path, {"nodes": ["a", "b"]}, unreachable=["a", "b"])


@pytest.mark.parametrize(
    ("playbook", "arguments", "message"),
    [
        ("ours/job.yml", "--tags frist", "did you mean first?"),
        ("ours/job.yml", "--limit nodes", "--limit excludes localhost, which"),
        ("ours/job.yml", "--skip-tags always", "--skip-tags always would leave"),
        ("ours/job.yml", "--skip-tags always --tags first", "--skip-tags always would leave"),
        ("ours/job.yml", "--skip-tags tagged", "--skip-tags tagged would leave"),
        ("own.yml", "--tags infra --limit localhost,a", "--limit excludes b, which"),
    ],
)
def test_a_rejected_run_does_nothing(inventory: Path, playbook: str, arguments: str, message: str) -> None:
    code, output = play(inventory.parent / playbook, inventory, *arguments.split())
    assert code != 0, output
    assert message in output, output
    assert "WORKED" not in output, output


@pytest.mark.parametrize(
    ("playbook", "arguments", "shown"),
    [
        ("ours/job.yml", "--limit localhost,nodes --check", "WORKED"),
        ("own.yml", "--tags infra", "WORKED"),
        ("own.yml", "--tags mine --limit a", "OWN"),
    ],
)
def test_an_accepted_run_goes_on(inventory: Path, playbook: str, arguments: str, shown: str) -> None:
    code, output = play(inventory.parent / playbook, inventory, *arguments.split())
    assert code == 0, output
    assert shown in output, output


def test_a_limit_on_an_empty_inventory_is_rejected(inventory: Path) -> None:
    code, output = play(inventory.parent / "ours/job.yml", write_inventory(inventory.parent, {}), "--limit", "nodes")
    assert code != 0, output
    assert "--limit matches no host" in output, output
