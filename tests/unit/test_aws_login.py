"""A profile from `aws login` works, or the run says which package it lacks."""

from __future__ import annotations

import hashlib
import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_environment import credentials_problem
from moto.server import ThreadedMotoServer

from tests.repository import ROOT

SESSION = "arn:aws:iam::123456789012:user/me"
PROFILES = f"""
[profile me]
login_session = {SESSION}
region = us-east-1
[profile role]
role_arn = arn:aws:iam::123456789012:role/example
source_profile = me
[profile keys]
login_session = {SESSION}
"""
CREDENTIALS = {
    "accessKeyId": "testing",
    "secretAccessKey": "testing",
    "sessionToken": "testing",
    "accountId": "123456789012",
    "expiresAt": "2999-01-01T00:00:00Z",
}


@pytest.fixture
def environment(tmp_path):
    """A shell after `aws login --profile me`."""
    cache = tmp_path / ".aws/login/cache"
    cache.mkdir(parents=True)
    token = {"accessToken": CREDENTIALS, "refreshToken": "", "dpopKey": "", "clientId": ""}
    (cache / f"{hashlib.sha256(SESSION.encode()).hexdigest()}.json").write_text(json.dumps(token), encoding="ascii")
    (tmp_path / ".aws/config").write_text(PROFILES, encoding="ascii")
    keys = "[keys]\naws_access_key_id = testing\naws_secret_access_key = testing\n"
    (tmp_path / ".aws/credentials").write_text(keys, encoding="ascii")
    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    yield {
        "HOME": str(tmp_path),
        "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}",
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "AWS_PROFILE": "me",
        "AWS_CONFIG_FILE": str(tmp_path / ".aws/config"),
        "AWS_SHARED_CREDENTIALS_FILE": str(tmp_path / ".aws/credentials"),
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.get_host_and_port()[1]}",
    }
    server.stop()


def run(command, environment):
    return subprocess.run(
        command.split(), cwd=ROOT, env=environment, input="", capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize("command", ["ansible-inventory --graph", "aws eks get-token --cluster-name example"])
def test_the_locked_packages_use_the_profile(environment, command):
    done = run(command, environment)
    assert done.returncode == 0, done.stderr


def test_without_the_package_the_only_error_is_the_command_that_installs_it(environment, tmp_path):
    (tmp_path / "sitecustomize.py").write_text("import sys\nsys.modules['awscrt'] = None\n", encoding="ascii")
    done = run("ansible-playbook site.yml", environment | {"PYTHONPATH": str(tmp_path), "PYTHONWARNINGS": "ignore:DSA"})
    (error,) = done.stderr.strip().splitlines()
    assert done.returncode == 1
    assert shlex.split(error.partition(": run ")[2])[-2:] == ["-r", str(ROOT / "requirements.in")]


@pytest.mark.parametrize(("profile", "needs_it"), [("me", True), ("role", True), ("keys", False), ("default", False)])
def test_only_a_profile_that_uses_the_login_needs_the_package(environment, monkeypatch, profile, needs_it):
    monkeypatch.setitem(sys.modules, "awscrt", None)
    assert ("awscrt" in credentials_problem(environment | {"AWS_PROFILE": profile})) is needs_it
