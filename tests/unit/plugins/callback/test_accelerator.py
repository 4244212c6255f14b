"""The accelerator changes no result, stays within this collection, and applies wholly or not at all."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import venv
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.release import __version__
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.scope import is_tested_core

from tests.repository import ROOT

pytestmark = pytest.mark.skipif(not is_tested_core(), reason="the accelerator does not support this ansible-core")

SECRET = "kept-in-the-vault"  # noqa: S105 - of this test
OFF = "accelerator is off"
CONFIG = "[defaults]\ncallbacks_enabled = lambdafs.cluster.accelerator\npipelining = True\n"
ROLE = """
- {lambdafs.cluster.patched: {}, register: inside}
- {ansible.builtin.ping: {data: "{{ 'hällo,own-template' | lambdafs.cluster._as_list | first }}"}, register: answer}
- block: [{ansible.builtin.ping: {data: crash}}]
  rescue: [{ansible.builtin.set_fact: {crash: "{{ ansible_failed_result.msg }}"}}]
- {ansible.builtin.command: {argv: [printenv, GIVEN]}, environment: {GIVEN: "a b"}, register: given}
- {ansible.builtin.command: {argv: [sh, -c, "cat /proc/$PPID/cmdline"], expand_argument_vars: false}, register: parent}
- {ansible.builtin.stat: {path: /nowhere, unknown: 1}, register: refused, failed_when: false}
- ansible.builtin.set_fact: {vaulted: "{{ lookup('ansible.builtin.template', playbook_dir ~ '/vaulted.j2') }}"}
- {lambdafs.cluster.python_info: {text: "{{ hidden }}"}, register: own}
- {lambdafs.cluster.python_info: {}, register: with_path, environment: {PYTHONPATH: /given}}
- lambdafs.cluster.python_info: {}
  register: other
  vars: {ansible_python_interpreter: "{{ playbook_dir }}/other/bin/python"}
"""
PLAY = """
- hosts: localhost
  gather_facts: false
  vars_files: [vaulted.yml]
  pre_tasks: [{lambdafs.cluster.patched: {}, register: before}]
  roles: [lambdafs.cluster.sample]
  tasks:
    - {lambdafs.cluster.patched: {}, register: after}
    - {lambdafs.cluster.python_info: {}, register: users}
    - ansible.builtin.copy:
        dest: "{{ playbook_dir }}/found.json"
        content: >-
          {{ {'patched': [before.found, inside.found, after.found],
              'forked': [own.forked, with_path.forked, other.forked, users.forked, 'play.yml' in parent.stdout],
              'results': [answer.ping, crash, given.stdout, refused.msg, vaulted,
                          own.masked, with_path.path, other.prefix]} | to_json }}
"""
# Lists the attributes of Ansible's and botocore's modules, classes and plugin loaders that hold our code
PATCHED = """
import sys
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import PluginLoader

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        owners = [one for name, one in list(sys.modules.items()) if name.startswith(("ansible.", "botocore."))]
        members = [one for owner in owners for one in list(vars(owner).values())]
        owners += [one for one in members if isinstance(one, (type, PluginLoader))]
        found = {
            name
            for owner in owners
            for name, value in list(vars(owner).items())
            if type(value) is type(lambda: 0) and "/plugin_utils/" in value.__code__.co_filename
        }
        return {"found": sorted(found)}
"""
PYTHON_INFO = """#!/usr/bin/python
import sys
from ansible.module_utils.basic import AnsibleModule

try:
    from ansible.module_utils.secrets import mask_secrets
except ImportError:
    mask_secrets = str

module = AnsibleModule({"text": {"default": ""}})
module.warn(f"a warning of {len(module.params['text'])} characters")
module.exit_json(
    forked="ansible.cli" in sys.modules,
    prefix=sys.prefix,
    path="/given" in sys.path,
    masked=mask_secrets(module.params["text"]) != module.params["text"],
)
"""
SHORT = """
- hosts: localhost
  gather_facts: false
  tasks: [{ansible.builtin.import_role: {name: lambdafs.cluster.sample, tasks_from: short}}]
"""
SHORT_ROLE = """
- {lambdafs.cluster.patched: {}, register: inside}
- {ansible.builtin.ping: {}}
- {ansible.builtin.debug: {msg: "{{ inside.found | length }} patched"}}
"""
MAIN = "\nimport runpy; runpy.run_module('ansible', run_name='__main__')"


@dataclass
class Run:
    """A playbook's output, and the directory that has everything it wrote."""

    output: str
    home: Path

    @property
    def found(self) -> Any:
        return json.loads((self.home / "found.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A user's playbooks, and an installed copy of the collection's plugins with a role that shows what is patched."""
    root = tmp_path_factory.mktemp("project")
    collection = root / "collections/ansible_collections/lambdafs/cluster"
    for name in ("plugins", "meta"):
        shutil.copytree(ROOT / name, collection / name, ignore=shutil.ignore_patterns("__pycache__"))
    vault = VaultLib([("default", VaultSecret(b"password"))])
    files = {
        collection / "roles/sample/tasks/main.yml": ROLE,
        collection / "roles/sample/tasks/short.yml": SHORT_ROLE,
        collection / "plugins/action/patched.py": PATCHED,
        collection / "plugins/modules/python_info.py": PYTHON_INFO,
        root / "ansible.cfg": CONFIG,
        root / "play.yml": PLAY,
        root / "short.yml": SHORT,
        root / "password": "password",
        root / "vaulted.j2": vault.encrypt(f"{{{{ '{SECRET}' | length }}}}").decode(),
        root / "vaulted.yml": f"hidden: !vault {json.dumps(vault.encrypt(SECRET).decode())}",
    }
    for path, text in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    venv.create(root / "other", symlinks=True)
    return root


def run(project: Path, home: Path, *playbooks: str, prelude: str = "", switch: str = "") -> Run:
    """Run playbooks, after some Python in the same process."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    environment |= {name: str(home) for name in ("HOME", "TMPDIR", "XDG_CACHE_HOME")}
    environment |= {"LAMBDAFS_ACCELERATOR": switch, "PYTHONDONTWRITEBYTECODE": ""}
    done = subprocess.run(
        [sys.executable, "-c", prelude + MAIN, "playbook", "--vault-password-file", "password", *playbooks],
        cwd=project,
        env=environment | {"ANSIBLE_COLLECTIONS_PATH": str(project / "collections")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    if (project / "found.json").exists():
        shutil.move(project / "found.json", home)
    return Run(" ".join((done.stdout + done.stderr).split()), home)


@pytest.fixture(scope="module")
def on(project: Path, tmp_path_factory: pytest.TempPathFactory) -> Run:
    return run(project, tmp_path_factory.mktemp("on"), "play.yml")


@pytest.fixture(scope="module")
def off(project: Path, tmp_path_factory: pytest.TempPathFactory) -> Run:
    return run(project, tmp_path_factory.mktemp("off"), "play.yml", switch="off")


def test_it_applies_without_a_warning(on: Run) -> None:
    assert OFF not in on.output
    assert "Failure using method" not in on.output


def test_results_are_the_same(on: Run, off: Run, project: Path) -> None:
    assert on.found["results"] == off.found["results"]
    ping, crash, given, refused, vaulted, masked, has_path, prefix = on.found["results"]
    assert (ping, given, vaulted, has_path, prefix) == ("hällo", "a b", len(SECRET), True, str(project / "other"))
    assert "boom" in crash
    assert "unknown" in refused
    assert masked


def test_warnings_of_a_forked_module_are_shown(on: Run) -> None:
    assert f"[WARNING]: a warning of {len(SECRET)} characters" in on.output


def test_only_tasks_of_this_collection_are_patched(on: Run) -> None:
    before, inside, after = on.found["patched"]
    assert before == after == []
    assert {"compile", "_configure_module", "exec_command"} <= set(inside)
    assert on.found["forked"] == [True, False, False, False, True]


def test_switched_off_it_patches_and_writes_nothing(off: Run) -> None:
    assert off.found["patched"] == [[], [], []]
    assert not any(off.found["forked"])
    assert OFF not in off.output
    assert not (off.home / "lambdafs-accelerator").exists()


def test_the_cache_has_only_this_collections_text(on: Run, project: Path) -> None:
    written = b"".join(path.read_bytes() for path in on.home.rglob("*") if path.is_file())
    assert b"own-template" in written
    assert SECRET.encode() not in written
    assert b"found.json" not in written
    compiled = {path.parent.name for path in (project / "collections").rglob("__pycache__")}
    assert compiled <= {"action", "callback", "filter", "lookup"}  # plugins, for which Ansible itself writes bytecode
    (versions,) = (on.home / "lambdafs-accelerator").glob("*/*")
    assert versions.name.startswith(f"core-{__version__}-jinja-")


@pytest.mark.parametrize(
    ("prelude", "switch", "reason"),
    [
        ("import ansible.release; ansible.release.__version__ = '2.99.0'", "", "found ansible-core 2.99.0"),
        (
            "from ansible.module_utils._internal._ansiballz import _loader; _loader.run_module = lambda *, new: None",
            "on",
            "found <lambda>(*, new), expected (json_params",
        ),
        ("from ansible.module_utils._internal._ansiballz import _loader; del _loader.run_module", "", "self-check"),
        ("", "of", "found LAMBDAFS_ACCELERATOR=of, expected on or off"),
    ],
    ids=["unknown version", "other signature", "missing function", "misspelled switch"],
)
def test_where_it_cannot_apply_the_run_succeeds_with_one_warning(
    project: Path, tmp_path: Path, prelude: str, switch: str, reason: str
) -> None:
    output = run(project, tmp_path, "short.yml", "short.yml", prelude=prelude, switch=switch).output
    assert output.count(OFF) == 1
    assert reason in output
    assert output.count('"0 patched"') == 2
