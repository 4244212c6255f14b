# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A run prints what it changes and says, and everything with -v."""

from __future__ import annotations

import os
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.callback import changes
from moto.server import ThreadedMotoServer

from tests.repository import ROOT

PLAY = """
- name: The stage
  hosts: localhost
  gather_facts: false
  tasks:
    - {name: Looks, ansible.builtin.stat: {path: /}}
    - {name: Says, ansible.builtin.debug: {msg: "{{ item }}"}, loop: [one word, another]}
    - {name: Proves, ansible.builtin.assert: {that: true, success_msg: all is well}}
    - {name: Is skipped, ansible.builtin.stat: {path: /}, when: false}
    - {name: Includes, ansible.builtin.include_tasks: more.yml}
    - {name: Waits, ansible.builtin.command: 'false', failed_when: false}
    - {name: Delegates, ansible.builtin.command: 'true', delegate_to: other}
    - block: [{name: Fails, ansible.builtin.fail: {msg: the cause}}]
      rescue: [{name: Goes on, ansible.builtin.stat: {path: /}}]
    - {name: Makes many, ansible.builtin.set_fact: {made: 1}, changed_when: true, loop: [a, b, c, d, e, f, g, h]}
    - {name: Makes a secret, ansible.builtin.set_fact: {made: 1}, changed_when: true, loop: [hidden-word], no_log: true}
    - block: [{name: Is routine, ansible.builtin.include_tasks: more.yml}]
      vars: {_is_routine: true}
    - name: Writes
      ansible.builtin.lineinfile: {path: "{{ playbook_dir }}/file", line: a text, create: true}
      tags: [never, file]
- name: The idle stage
  hosts: localhost
  gather_facts: false
  tasks: [{name: Is skipped too, ansible.builtin.stat: {path: /}, when: false}]
- name: The stage that only inspects
  hosts: localhost
  gather_facts: false
  tasks: [{name: Finds nothing to do, ansible.builtin.assert: {that: true, quiet: true}}]
- name: Side by side
  hosts: localhost:other
  gather_facts: false
  strategy: ansible.builtin.free
  tasks:
    - {name: First, ansible.builtin.raw: 'true'}
    - {name: Second, ansible.builtin.raw: 'true'}
"""

# It ends when its name is in the log, which must be before the report of a long-running task
LONG_PLAY = """
- name: The long stage
  hosts: localhost
  gather_facts: false
  tasks: [ansible.builtin.wait_for: {path: %s, search_regex: "={2} The long stage", timeout: 20}]
"""

INCLUDED = "- {name: Is included, ansible.builtin.stat: {path: /}, changed_when: _is_routine is defined}\n"

IAM_PLAY = """
- hosts: localhost
  gather_facts: false
  module_defaults:
    group/lambdafs.cluster.aws:
      {endpoint_url: "http://127.0.0.1:%d", access_key: a-key, secret_key: a-key, region: us-east-1}
  tasks:
    - ansible.builtin.set_fact:
        __aws_eks_pending_roles: [&role {name: a, description: a, trust: {}, policies: [], boundary: ""}, *role]
    - ansible.builtin.import_role: {name: lambdafs.cluster.aws_eks, tasks_from: roles.yml}
"""

INVENTORY = """
all:
  hosts:
    other:
      ansible_connection: local
      ansible_host: "{{ 'an address' }}"
      ansible_python_interpreter: "{{ ansible_playbook_python }}"
"""


def run(folder: Path, *options: str, text: str = PLAY) -> str:
    play, inventory = folder / "play.yml", folder / "hosts.yml"
    play.write_text(text, encoding="utf-8")
    (folder / "more.yml").write_text(INCLUDED, encoding="utf-8")
    inventory.write_text(INVENTORY, encoding="utf-8")
    done = subprocess.run(
        [sys.executable, "-m", "ansible", "playbook", "-i", str(inventory), *options, str(play)],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_STDOUT_CALLBACK": "lambdafs.cluster.changes"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def short(tmp_path_factory: pytest.TempPathFactory) -> str:
    return run(tmp_path_factory.mktemp("short"))


def test_what_changed_nothing_is_left_out_unless_asked_for(tmp_path: Path, short: str) -> None:
    long = run(tmp_path, "-v")
    for word in (
        "The stage",
        "one word",
        "another",
        "all is well",
        "Waits",
        "[localhost]",
        "[localhost -> other]",
        "the cause",
        "PLAY RECAP",
    ):
        assert word in short, short
        assert word in long
    for word in ("TASK [Looks]", "TASK [Is skipped]", "skipping:", "TASK [Includes]", "included:", "The idle stage"):
        assert word not in short, short
        assert word in long


def test_a_change_is_one_line_below_its_stage(short: str) -> None:
    lines = [line for line in short.splitlines() if line.startswith(("==", "changed:", "TASK [Fails"))]
    assert [line.split(" *")[0] for line in lines[:7]] == [
        "== The stage",
        "changed: Waits [localhost]",
        "changed: Delegates [localhost -> other]",
        "TASK [Fails]",
        "changed: Makes many [a, b, c, d, e, f and 2 more]",
        "changed: Makes a secret [localhost]",
        "== Side by side",
    ]
    assert [line.replace("other, localhost", "localhost, other") for line in lines[7:]] == [
        "changed: First [localhost, other]",
        "changed: Second [localhost, other]",
    ]


def test_a_stage_that_does_nothing_is_not_named(short: str) -> None:
    assert "only inspects" not in short


def test_a_long_stage_is_named_while_it_runs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    log = tmp_path / "log"
    monkeypatch.setenv("ANSIBLE_LOG_PATH", str(log))
    run(tmp_path, text=LONG_PLAY % log)


def test_a_diff_stands_below_its_task(tmp_path: Path) -> None:
    shown = run(tmp_path, "--diff", "--tags", "file").partition("TASK [Writes]")[2]
    assert "+a text" in shown
    assert "changed: [localhost]" in shown


@pytest.mark.parametrize(("found", "hidden"), [({}, True), ({"warnings": ["odd"]}, False)])
def test_a_task_that_warns_is_heard(monkeypatch: pytest.MonkeyPatch, found: dict[str, Any], hidden: bool) -> None:
    options = {"display_ok_hosts": False}
    output = changes.CallbackModule()
    monkeypatch.setattr(output, "get_option", options.get)
    monkeypatch.setattr(output, "set_option", options.__setitem__)
    with output._hearing(SimpleNamespace(result=found, _result=found)):
        assert options["display_ok_hosts"] is not hidden
    assert options["display_ok_hosts"] is False


def test_a_long_wait_is_told(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    lines: list[str] = []
    monkeypatch.setattr(changes, "_PAUSE", 0.01)
    output = changes.CallbackModule()
    output._at = ("Wait for the cluster", time.monotonic() - 95)

    def told(line: str) -> None:
        lines.append(line)
        output._ended.set()

    monkeypatch.setattr(output._display, "display", told)
    output._tell_waits()
    assert lines == ["still running after 1:35: Wait for the cluster"]


def test_start_at_task_warns_that_checks_are_skipped(tmp_path: Path, short: str) -> None:
    assert "--start-at-task skips the checks" in run(tmp_path, "--start-at-task", "Second")
    assert "--start-at-task" not in short


@pytest.mark.parametrize("options", [(), ("--diff",)])
def test_the_deprecation_that_iam_role_always_returns_is_omitted(tmp_path, monkeypatch, options):
    monkeypatch.delenv("AWS_PROFILE", raising=False)
    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    try:
        output = run(tmp_path, *options, text=IAM_PLAY % server.get_host_and_port()[1])
    finally:
        server.stop()
    assert "ok=3" in output
    assert "WARNING" not in output
