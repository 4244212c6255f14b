"""The action _guard, in real runs on hosts that are local or unreachable."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.unit.static_hosts import play, write_inventory

PLAYBOOK = """
- hosts: nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - ansible.builtin.raw: "true"
    - lambdafs.cluster._guard: {name: disks, state: passed}
- hosts: localhost
  gather_facts: false
  tasks:
    - name: Require
      lambdafs.cluster._guard:
        name: "{{ required | default('disks') }}"
        state: required
        hosts: "{{ groups['nodes'] }}"
        action: erase
    - ansible.builtin.debug: {msg: ERASED}
"""


@pytest.fixture(name="playbook")
def _playbook(tmp_path: Path) -> Path:
    (tmp_path / "play.yml").write_text(PLAYBOOK, encoding="utf-8")
    return tmp_path / "play.yml"


def test_an_unreachable_host_leaves_no_proof(tmp_path: Path, playbook: Path) -> None:
    code, output = play(playbook, write_inventory(tmp_path, {"nodes": ["a", "b"]}, unreachable=["b"]))
    assert code != 0
    assert "Refusing to erase: the check 'disks' did not pass on a, b in this run" in output
    assert "ERASED" not in output


def test_check_mode_needs_no_connection(tmp_path: Path, playbook: Path) -> None:
    playbook.write_text(PLAYBOOK.replace('- ansible.builtin.raw: "true"', ""), encoding="utf-8")
    code, output = play(playbook, write_inventory(tmp_path, {"nodes": ["a", "b"]}, unreachable=["b"]), "--check")
    assert code == 0, output
    assert "ERASED" in output, output


@pytest.mark.parametrize(
    ("arguments", "missing"),
    [(("--limit", "localhost,a"), "b"), (("--start-at-task", "Require"), "a, b"), (("-e", "required=other"), "a, b")],
)
def test_an_earlier_run_is_no_proof(tmp_path: Path, playbook: Path, arguments: tuple[str, str], missing: str) -> None:
    inventory = write_inventory(tmp_path, {"nodes": ["a", "b"]})
    cache = {"ANSIBLE_CACHE_PLUGIN": "jsonfile", "ANSIBLE_CACHE_PLUGIN_CONNECTION": str(tmp_path / "facts")}
    assert play(playbook, inventory, **cache)[0] == 0
    code, output = play(playbook, inventory, *arguments, **cache)
    assert code != 0
    assert f"did not pass on {missing} in this run" in output
