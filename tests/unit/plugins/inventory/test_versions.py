"""An environment that is too old is named in the first message, with the command that updates it."""

from __future__ import annotations

import ast
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.inventory import _versions

from tests.repository import ROOT

AS_OLDER_ANSIBLE = """
import sys, ansible.release
ansible.release.__version__ = "2.19.15"
from ansible.cli.playbook import main
main(["ansible-playbook", *sys.argv[1:]])
"""


@pytest.mark.parametrize(
    ("python", "core", "is_rejected"),
    [
        ((3, 14, 0), "2.22.0rc1", False),
        ((3, 15, 1), "3.0.0", False),
        ((3, 13, 9), "2.22.1", True),
        ((3, 14, 0), "2.9.27", True),
    ],
)
def test_each_version_has_a_minimum(python, core, is_rejected):
    assert (_versions.version_problem(python, core, ROOT) is not None) is is_rejected


def test_an_installed_collection_is_not_advised_to_run_make(tmp_path):
    assert _versions.version_problem((3, 11, 2), "2.19.15", tmp_path).endswith(f"-r {tmp_path}/requirements.in")


def test_the_minimums_are_those_of_the_project():
    runtime = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))
    assert runtime["requires_ansible"] == ">={}.{}.0".format(*_versions.OLDEST_CORE)
    assert (ROOT / ".python-version").read_text(encoding="utf-8") == "{}.{}\n".format(*_versions.OLDEST_PYTHON)


def test_an_old_python_can_import_the_plugin():
    tree = ast.parse(Path(_versions.__file__).read_text(encoding="utf-8"), feature_version=(3, 9))
    assert not any(isinstance(node, ast.ImportFrom) and node.level for node in ast.walk(tree))


@pytest.mark.slow
@pytest.mark.parametrize("inventory", ["inventory/lambdafs.aws_ec2.yml", "inventory/own"])
def test_the_only_message_names_the_versions_and_make_venv(inventory):
    command = [sys.executable, "-c", AS_OLDER_ANSIBLE, "-i", inventory, "site.yml"]
    # Should the check ever fail to end the run, the inventory reaches no account
    offline = {"AWS_EC2_METADATA_DISABLED": "true", "AWS_ENDPOINT_URL": "http://127.0.0.1:9"}
    environment = os.environ | offline | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")}
    done = subprocess.run(
        [*command, "--list-hosts"], cwd=ROOT, env=environment, input="", capture_output=True, text=True
    )
    (message,) = (done.stdout + done.stderr).splitlines()
    assert done.returncode == 1
    assert message.startswith("[ERROR]: Found ansible-core 2.19.15 on Python 3.")
    assert message.endswith("run: make venv && source .venv/bin/activate")
