"""The installed Ansible finds every module that the roles and playbooks use, and deprecates none of them."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import yaml

from tests.repository import ROOT, project_files

MODULE = re.compile(
    r"^[ -]+(?:module: )?((?:amazon|ansible|community|kubernetes|lambdafs)\.\w+\.\w+)(?::|$)", re.MULTILINE
)
NOT_MODULES = re.compile(r"ansible\.builtin\.(?:import_|include_(?:tasks|role)|meta)")


def test_no_module_is_missing_or_deprecated(tmp_path: Path) -> None:
    files = [path for path in project_files() if path.parts[0] in {"roles", "playbooks"} and path.suffix == ".yml"]
    text = "\n".join((ROOT / path).read_text(encoding="utf-8") for path in files)
    modules = sorted(name for name in set(MODULE.findall(text)) if not NOT_MODULES.match(name))
    assert "amazon.aws.ec2_instance" in modules
    # Ansible resolves a module's name when it loads the task
    tasks = [{name: {}, "tags": ["never"]} for name in modules]
    playbook = tmp_path / "modules.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]), "utf-8")
    (tmp_path / "ansible.cfg").write_text(f"[defaults]\ncollections_path = {ROOT / 'collections'}\n", "utf-8")
    done = subprocess.run(
        [str(Path(sys.executable).with_name("ansible-playbook")), "--inventory", "unused,", str(playbook)],
        cwd=tmp_path,
        env={name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert "WARNING" not in done.stdout + done.stderr
