"""A hangup or Ctrl-C ends the run, whenever it arrives."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.repository import ROOT

PLAY = """
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: first task}
    - ansible.builtin.debug: {msg: second task}
"""
# Python discards an exception that is raised in a hook of fork()
HANGUP = """
import os, signal
from ansible.plugins.callback import CallbackBase

signal.signal(signal.SIGHUP, signal.SIG_DFL)  # the tests may run under nohup
os.register_at_fork(before=lambda: signal.raise_signal(signal.%s))

class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
"""
INTERRUPTED = 99


@pytest.mark.parametrize("name", ["SIGHUP", "SIGINT"])
def test_a_signal_during_the_start_of_a_task_ends_the_run(tmp_path, name):
    (tmp_path / "play.yml").write_text(PLAY)
    (tmp_path / "callback_plugins").mkdir()
    (tmp_path / "callback_plugins/hangup.py").write_text(HANGUP % name)
    (tmp_path / "ansible.cfg").write_text(
        f"[defaults]\ncollections_path = {ROOT}/collections\ncallbacks_enabled = lambdafs.cluster.running_costs\n"
    )
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "play.yml"],
        cwd=tmp_path,
        env=os.environ | {"ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg")},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == INTERRUPTED
    assert "first task" in done.stdout
    assert "second task" not in done.stdout
