"""The released paths of module_utils redirect to the current files."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[4]
MODULE_UTILS = "ansible_collections.lambdafs.cluster.plugins.module_utils"
RUNTIME = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text(encoding="utf-8"))
PROGRAM = """
import importlib
import json
import sys

if sys.argv[1:]:
    from ansible.plugins.loader import init_plugin_loader

    init_plugin_loader(sys.argv[1:])
for former, now in json.load(sys.stdin).items():
    assert importlib.import_module(former) is importlib.import_module(now), former
    print(former)
"""
MODULE = f"""#!/usr/bin/python
from ansible.module_utils.basic import AnsibleModule
from {MODULE_UTILS} import ndb_nodes
from {MODULE_UTILS}.aws import subnet_plan
from {MODULE_UTILS}.aws.auth import place_of
from {MODULE_UTILS}.ndb_schema_split import split_statements
from {MODULE_UTILS}.zookeeper_members import parse_member

module = AnsibleModule(argument_spec={{}})
functions = (place_of, split_statements, parse_member)
module.exit_json(found=[ndb_nodes.__name__, subnet_plan.__name__, *(one.__module__ for one in functions)])
"""


def environment() -> dict[str, str]:
    collections = str(ROOT / "collections")
    return {
        **os.environ,
        "ANSIBLE_COLLECTIONS_PATH": collections,
        "ANSIBLE_STDOUT_CALLBACK": "minimal",
        "PYTHONPATH": collections,
    }


@pytest.mark.parametrize("loader", [[str(ROOT / "collections")], []], ids=["by Ansible's loader", "without it"])
def test_python_on_the_control_node_follows_each_redirect(loader: list[str]) -> None:
    names = {former: route["redirect"] for former, route in RUNTIME["import_redirection"].items()}
    ended = subprocess.run(
        [sys.executable, "-c", PROGRAM, *loader],
        input=json.dumps(names),
        capture_output=True,
        text=True,
        check=False,
        env=environment(),
    )
    assert ended.returncode == 0, ended.stderr
    assert ended.stdout.split() == list(names)


def test_modules_and_python_have_the_same_redirects() -> None:
    for_modules = RUNTIME["plugin_routing"]["module_utils"]
    assert {f"{MODULE_UTILS}.{name}": route for name, route in for_modules.items()} == RUNTIME["import_redirection"]


def test_a_module_follows_the_redirects(tmp_path: Path) -> None:
    (tmp_path / "former.py").write_text(MODULE, encoding="utf-8")
    ansible = Path(sys.executable).with_name("ansible")
    options = [
        "-i",
        "localhost,",
        "-c",
        "local",
        "-M",
        str(tmp_path),
        "-e",
        f"ansible_python_interpreter={sys.executable}",
    ]
    ended = subprocess.run(
        [ansible, "localhost", "-m", "former", *options],
        capture_output=True,
        text=True,
        check=False,
        env=environment(),
    )
    assert ended.returncode == 0, ended.stdout + ended.stderr
    for name in ("aws.iam.auth", "aws.network.subnet_plan", "ndb.nodes", "ndb.schema.split", "zookeeper.members"):
        assert f"{MODULE_UTILS}.{name}" in ended.stdout
