# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Modules run in a fork as they would in a separate interpreter."""

from __future__ import annotations

import atexit
import json
import os
import socket
import subprocess
import sys
import venv
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.connection import forked
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.scope import is_tested_core

from tests.repository import ROOT

pytestmark = pytest.mark.skipif(not is_tested_core(), reason="the accelerator does not support this ansible-core")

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
ELSEWHERE = """
- hosts: localhost
  gather_facts: false
  vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  tasks:
    - ansible.builtin.setup: {gather_subset: ["!all", "!min", python]}
      vars: {ansible_python_interpreter: "{{ playbook_dir }}/other/bin/python"}
    - ansible.builtin.assert: {that: "ansible_facts.python.executable == playbook_dir ~ '/other/bin/python'"}
    - {ansible.builtin.ping: {}, environment: {PYTHONPATH: "{{ playbook_dir }}"}}
    - own: {}
"""
OWN_MODULE = """#!/usr/bin/python
from ansible.module_utils.basic import AnsibleModule

AnsibleModule({}).exit_json(msg="from the library")
"""
BACKGROUND = """
import os, socket
if not os.fork():
    try:
        for stream in (1, 2):
            os.dup2(os.open(os.devnull, os.O_WRONLY), stream)
        test = socket.create_connection({!r}, 10)
        test.recv(1)
        test.sendall(b"alive")
    finally:
        os._exit(0)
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
def test_a_program_exits_as_in_a_separate_interpreter(code: str, ended: tuple[int, bytes, bytes]) -> None:
    assert forked.run_forked(code.encode(), {"GIVEN": "a b"}, "/") == ended
    assert "GIVEN" not in os.environ


def test_a_background_process_that_gives_up_its_streams_is_not_awaited() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        code = BACKGROUND.format(server.getsockname())
        assert forked.run_forked(code.encode(), {}, ".") == (0, b"", b"")
        with server.accept()[0] as background:
            background.shutdown(socket.SHUT_WR)
            assert background.recv(100) == b"alive"


def test_warnings_go_into_the_result() -> None:
    code = b"from ansible.module_utils.common import warnings as w; w.warn('look'); print(*w.get_warning_messages())"
    assert forked.run_forked(code, {}, ".") == (0, b"look\n", b"")


def test_an_untested_ansible_is_not_forked(monkeypatch: pytest.MonkeyPatch) -> None:
    assert forked.can_fork(sys.executable, {})
    monkeypatch.setattr("ansible.release.__version__", "2.99.0")
    assert not forked.can_fork(sys.executable, {})


def test_an_exception_is_reported_and_the_parents_exit_handlers_do_not_run(tmp_path: Path) -> None:
    left = tmp_path / "left"
    atexit.register(left.touch)
    try:
        status, out, err = forked.run_forked(b"raise ValueError('why')", {}, ".")
    finally:
        atexit.unregister(left.touch)
    assert (status, out) == (1, b"")
    assert err.endswith(b"ValueError: why\n")
    assert not left.exists()


def play(directory: Path, text: str, *options: str) -> str:
    """What a playbook prints with -vvv."""
    (directory / "play.yml").write_text(text, encoding="utf-8")
    command = [sys.executable, "-m", "ansible", "playbook", "-vvv", "-i", "localhost,", *options]
    done = subprocess.run([*command, directory / "play.yml"], cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_results_match_the_local_connection(tmp_path: Path) -> None:
    """Arguments, failures and the environment of a task; `-vvv` says that modules were forked, and commands not."""
    answers, logs = [], []
    (tmp_path / "beside the playbook").touch()
    for name in ("ansible.builtin.local", FORKED):
        out = tmp_path / f"{name}.json"
        logs.append(play(tmp_path, PLAY.replace("CONNECTION", name), "-e", f"out={out}"))
        answers.append(json.loads(out.read_text(encoding="utf-8")))
    assert answers[0] == answers[1]
    assert answers[1][0] == "hällo"
    assert "boom" in answers[1][1]
    assert answers[1][2] == "a b"
    assert "unknown" in answers[1][3]
    assert answers[1][4] is True
    assert "FORK /bin/sh" not in logs[0]
    assert logs[1].count("FORK /bin/sh") >= 4


def test_a_module_that_needs_a_separate_interpreter_gets_one(tmp_path: Path) -> None:
    venv.create(tmp_path / "other", symlinks=True)
    assert (tmp_path / "other/bin/python").resolve() == Path(sys.executable).resolve()
    (tmp_path / "library").mkdir()
    (tmp_path / "library" / "own.py").write_text(OWN_MODULE, encoding="utf-8")
    log = play(tmp_path, ELSEWHERE, "-c", FORKED)
    assert "FORK /bin/sh" not in log
    assert "from the library" in log
