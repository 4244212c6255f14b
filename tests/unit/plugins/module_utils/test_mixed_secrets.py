"""Secrets among a module's settings stay out of a run's output, and the other settings stay readable in it."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path

from tests.repository import ROOT


def test_only_secrets_are_masked_in_later_output(tmp_path: Path) -> None:
    properties = {"db.password": "hunter2", "replicas": 0, "mode": "plain"}
    files = [
        {"path": f"{tmp_path}/open", "content": "visible\n", "mode": "0600"},
        {"path": f"{tmp_path}/key", "content": "hunter3\n", "secret": True, "mode": "0600"},
    ]
    config = {"path": f"{tmp_path}/a.properties", "format": "properties", "properties": properties}
    tasks = [
        {"lambdafs.cluster.hadoop_config": config},
        {"lambdafs.cluster._vm_files": {"files": files}},
        {"ansible.builtin.debug": {"msg": "plain and visible"}},
    ]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "tasks": tasks}]), encoding="utf-8")
    done = subprocess.run(
        ["ansible-playbook", "-vvv", "--diff", "-i", "other,", tmp_path / "play.yml"],
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert "hunter" not in done.stdout + done.stderr
    assert "msg: plain and visible" in done.stdout
    assert "failed=0" in done.stdout
