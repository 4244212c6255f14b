"""Ansible goes on when a result arrives, and sleeps until then."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from tests.repository import ROOT

PROGRAM = """
import sys
from ansible.cli.playbook import PlaybookCLI
from ansible.plugins import strategy
from ansible_collections.lambdafs.cluster.plugins.plugin_utils import waking

pauses = []
sleep = waking._sleep
waking._sleep = lambda seconds: pauses.append(seconds) or sleep(seconds)
waking.wake_on_results()
status = PlaybookCLI(["ansible-playbook", "-i", "a,b,", "-c", "local", *sys.argv[1:]]).run()
print("ended", status, len(pauses))
"""


def pauses(folder: Path, task: str, interval: float, *options: str) -> int:
    """How often Ansible paused in a play of one task on two hosts."""
    (folder / "ansible.cfg").write_text(f"[defaults]\ninternal_poll_interval = {interval}\n", encoding="ascii")
    (folder / "play.yml").write_text(f"- {{hosts: all, gather_facts: false, tasks: [{task}]}}\n", encoding="ascii")
    environment = {**os.environ, "ANSIBLE_CONFIG": str(folder / "ansible.cfg"), "PYTHONPATH": str(ROOT / "collections")}
    command = [sys.executable, "-c", PROGRAM, *options, folder / "play.yml"]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120, check=True)
    word, status, count = done.stdout.split()[-3:]
    assert (word, status) == ("ended", "0"), done.stdout
    return int(count)


def test_a_result_ends_the_pause(tmp_path: Path) -> None:
    assert pauses(tmp_path, "{raw: sleep 0.5}", 3600) > 0


def test_busy_forks_are_not_looked_at_all_the_time(tmp_path: Path) -> None:
    """Ansible alone would look some ten thousand times in these two seconds."""
    assert 0 < pauses(tmp_path, "{raw: sleep 1}", 0.001, "--forks", "1") < 2000
