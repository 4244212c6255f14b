# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Modules run in a fork as they would in a Python of their own."""

from __future__ import annotations

import atexit
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.connection import forked
from ansible_collections.lambdafs.cluster.plugins.inventory import deployment

from tests.repository import ROOT

FORKED = "lambdafs.cluster.forked"
PLAY = """
- hosts: localhost
  gather_facts: false
  vars: {ansible_connection: CONNECTION, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  tasks:
    - {ansible.builtin.ping: {data: hällo}, register: answer}
    - block: [{ansible.builtin.ping: {data: crash}}]
      rescue: [{ansible.builtin.set_fact: {crash: "{{ ansible_failed_result.msg }}"}}]
    - {ansible.builtin.command: {argv: [printenv, GIVEN]}, environment: {GIVEN: "a b"}, register: given}
    - {ansible.builtin.stat: {path: beside the playbook}, register: beside}
    - {ansible.builtin.stat: {path: /nowhere, unknown: 1}, register: refused, failed_when: false}
    - ansible.builtin.copy:
        content: "{{ [answer.ping, crash, given.stdout, refused.msg, beside.stat.exists] | to_json }}"
        dest: "{{ out }}"
"""
COUNTING = """#!/usr/bin/python
import sys
from ansible.module_utils.basic import AnsibleModule

seen = []
sys.addaudithook(lambda event, given: event == "compile" and seen.append(str(given[1])))
from ansible.module_utils import splitter

AnsibleModule({}).exit_json(compiled=sum(name.endswith("splitter.py") for name in seen))
"""


@pytest.mark.parametrize(
    ("command", "call"),
    [
        ("/bin/sh -c '/usr/bin/python3 && sleep 0'", ({}, "/usr/bin/python3")),
        (
            "/bin/sh -c 'A=1 B='\"'\"'x y'\"'\"' /usr/bin/python3 && sleep 0'",
            ({"A": "1", "B": "x y"}, "/usr/bin/python3"),
        ),
        ("/bin/sh -c 'echo ~ && sleep 0'", None),
        ("/bin/sh -c '/usr/bin/python3 /tmp/module.py && sleep 0'", None),
        ("ls", None),
    ],
)
def test_only_a_module_from_standard_input_is_forked(command: str, call: Any) -> None:
    assert forked.python_call(command) == call


@pytest.mark.parametrize(
    ("code", "ended"),
    [
        ("print('ä' * 100000)", (0, ("ä" * 100000 + "\n").encode(), b"")),
        ("import os; print(os.environ['GIVEN'])", (0, b"a b\n", b"")),
        ("import sys; print('why', file=sys.stderr); sys.exit(3)", (3, b"", b"why\n")),
        ("import sys; sys.exit('why')", (1, b"", b"why\n")),
        ("import sys; print(sys.stdin.read())", (0, b"\n", b"")),
        ("import __main__; print(__name__, __main__.__dict__ is globals())", (0, b"__main__ True\n", b"")),
        ("import os; print(os.getcwd())", (0, b"/\n", b"")),
        ("import subprocess; subprocess.run(['echo', 'child'])", (0, b"child\n", b"")),
        ("import atexit; atexit.register(print, 'last')", (0, b"last\n", b"")),
        ("import os, signal; os.kill(os.getpid(), signal.SIGTERM)", (-15, b"", b"")),
    ],
)
def test_a_program_ends_as_in_a_python_of_its_own(code: str, ended: tuple[int, bytes, bytes]) -> None:
    assert forked.run_forked(code.encode(), {"GIVEN": "a b"}, "/") == ended
    assert "GIVEN" not in os.environ


def test_an_exception_is_told_and_what_the_parent_left_for_its_end_is_not_done(tmp_path: Path) -> None:
    left = tmp_path / "left"
    atexit.register(left.touch)
    try:
        status, out, err = forked.run_forked(b"raise ValueError('why')", {}, ".")
    finally:
        atexit.unregister(left.touch)
    assert (status, out) == (1, b"")
    assert err.endswith(b"ValueError: why\n")
    assert not left.exists()


def test_tasks_give_what_the_local_connection_gives(tmp_path: Path) -> None:
    """Arguments, failures and the environment of a task; `-vvv` says that modules were forked, and commands not."""
    answers, logs = [], []
    (tmp_path / "beside the playbook").touch()
    unpacked = {"ANSIBLE_ACTION_PLUGINS": str(deployment.ACTIONS)}
    kept = unpacked | {"ANSIBLE_KEEP_REMOTE_FILES": "1", "ANSIBLE_REMOTE_TMP": str(tmp_path / "kept")}
    ways = [("ansible.builtin.local", {}), (FORKED, {}), (FORKED, unpacked), (FORKED, kept)]
    for number, (name, more) in enumerate(ways):
        play, out = tmp_path / f"{number}.yml", tmp_path / f"{number}.json"
        play.write_text(PLAY.replace("CONNECTION", name), encoding="utf-8")
        done = subprocess.run(
            [sys.executable, "-m", "ansible", "playbook", "-vvv", "-i", "localhost,", "-e", f"out={out}", str(play)],
            cwd=ROOT,
            env=os.environ | more,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        answers.append(json.loads(out.read_text(encoding="utf-8")))
        logs.append(done.stdout)
    assert answers[0] == answers[1] == answers[2] == answers[3]
    assert answers[1][0] == "hällo"
    assert "boom" in answers[1][1]
    assert answers[1][2] == "a b"
    assert "unknown" in answers[1][3]
    assert answers[1][4] is True
    assert "FORK /bin/sh" not in logs[0]
    assert logs[1].count("FORK /bin/sh") >= 4
    assert "NOT PACKED" not in logs[1] + logs[3]
    assert logs[2].count("NOT PACKED ansible.modules.") >= 4


def test_a_packed_module_compiles_each_of_its_files_once(tmp_path: Path) -> None:
    (tmp_path / "library").mkdir()
    (tmp_path / "library" / "counts.py").write_text(COUNTING, encoding="utf-8")
    play = tmp_path / "play.yml"
    play.write_text("- {hosts: all, gather_facts: false, tasks: [{counts: {}}]}", encoding="utf-8")
    command = [sys.executable, "-m", "ansible", "playbook", "-v", "-i", "vm,", "-c", "local", str(play)]
    command += ["-e", f"ansible_python_interpreter={sys.executable}"]
    for more, compiled in (({}, 2), ({"ANSIBLE_ACTION_PLUGINS": str(deployment.ACTIONS)}, 1)):
        done = subprocess.run(command, cwd=ROOT, env=os.environ | more, capture_output=True, text=True, check=True)
        assert f"compiled: {compiled}" in done.stdout
