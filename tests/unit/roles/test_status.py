from __future__ import annotations

import json
import os
import re
import subprocess
from pathlib import Path

import pytest

from tests.repository import ROOT

PLAYBOOK = """
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - ansible.builtin.include_role:
        name: lambdafs.cluster.status
        tasks_from: write.yml
"""


def write(folder: Path, path: str, *, succeeds: bool = True) -> str:
    """What Ansible prints when a run that was started in `folder` writes a report to `path`."""
    play = folder.parent / "play" / "play.yml"
    play.parent.mkdir(exist_ok=True)
    play.write_text(PLAYBOOK, encoding="utf-8")
    given = json.dumps(
        {
            "__status_path": path,
            "__status_content": "λ",
            "__status_setting": "status_html",
            "__status_kind": "status.html",
        }
    )
    done = subprocess.run(
        ["ansible-playbook", "-i", "other,", play, "-e", given],
        cwd=folder,
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        check=False,
        capture_output=True,
        text=True,
    )
    assert (done.returncode == 0) == succeeds, done.stdout + done.stderr
    return done.stdout


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    found = tmp_path / "working directory"
    found.mkdir(mode=0o755)
    return found


@pytest.mark.parametrize("path", ["page.html", "new/place/page.html"])
def test_a_relative_path_begins_at_the_working_directory(folder: Path, path: str) -> None:
    write(folder, path)
    assert (folder / path).stat().st_mode & 0o777 == 0o600
    assert folder.stat().st_mode & 0o777 == 0o755


def test_a_directory_is_rejected_by_name(folder: Path) -> None:
    assert ". is a directory, expected a file" in " ".join(write(folder, ".", succeeds=False).split())


def test_servers_are_queried_although_some_host_keys_are_unknown(tmp_path: Path) -> None:
    inventory = tmp_path / "hosts"
    no_way = "ansible_ssh_common_args='-o ProxyCommand=false'"
    inventory.write_text(f"[zookeeper]\nserver {no_way}\n", encoding="ascii")
    options = ["-i", inventory, "--tags", "zookeeper", "-e", f"lambdafs_state_dir={tmp_path}"]
    done = subprocess.run(
        ["ansible-playbook", ROOT / "playbooks/status.yml", *options],
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "AWS_PROFILE": "no-such-profile"},
        check=False,
        capture_output=True,
        text=True,
    )
    shown, _, recap = done.stdout.partition("PLAY RECAP")
    assert "profile" in shown.partition("Report missing host keys")[2], done.stdout + done.stderr
    assert re.search(r"server .* unreachable=0 +failed=0 .* ignored=1", recap), done.stdout
