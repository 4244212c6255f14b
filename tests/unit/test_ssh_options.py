"""How the real ssh interprets the inventory's options. tests/e2e/test_installed_collection.py logs in with them."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader

from tests.repository import ROOT
from tests.ssh_agent import generate_key
from tests.unit.roles.role_templates import Roles

CONNECTION = DataLoader().load_from_file(str(ROOT / "inventory/group_vars/aws_ec2.yml"), trusted_as_template=True)
# ssh reads its host keys as soon as a server has sent its version
SERVER = "ProxyCommand=sh -c 'echo SSH-2.0-test; read version'"


def ssh(*arguments: str, **settings: object) -> str:
    given = {name: str(value) for name, value in settings.items()}
    options = Roles("settings", instance_id="i-1", **CONNECTION, **given).value("ansible_ssh_common_args")
    command = ["ssh", "-F", "none", *shlex.split(options), "-o", SERVER, *arguments, "vm"]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    return done.stdout + done.stderr


def configured(name: str, **settings: object) -> list[str]:
    return re.findall(rf"^{name} (.*)", ssh("-G", **settings), re.MULTILINE)


@pytest.mark.parametrize("name", ["my state", "it's", 'a "b"', "100%", "back\\slash"])
def test_the_host_keys_are_read_from_any_state_directory(tmp_path: Path, name: str) -> None:
    state = tmp_path / name
    state.mkdir()
    public = generate_key(tmp_path / "host").with_suffix(".pub").read_text(encoding="ascii")
    (state / "known_hosts").write_text(f"i-1 {public}", encoding="ascii")
    assert "found key type ED25519" in ssh("-vvv", lambdafs_state_dir=state)


def test_a_key_file_is_offered_without_the_other_keys_of_the_agent(tmp_path: Path) -> None:
    key = generate_key(tmp_path / "my key")
    assert configured("identitiesonly", lambdafs_ssh_private_key_file=key) == ["yes"]
    assert configured("identityfile", lambdafs_ssh_private_key_file=key) == [f"{key}.pub"]


def test_a_key_in_the_agent_is_named_by_its_public_key(tmp_path: Path) -> None:
    public = generate_key(tmp_path / "key").with_suffix(".pub").read_text(encoding="ascii")
    settings = {"lambdafs_ssh_private_key_file": "", "lambdafs_ssh_public_key": public}
    (file,) = configured("identityfile", **settings)
    assert Path(file).read_text(encoding="ascii") == public
    assert configured("identitiesonly", **settings) == ["no"]


def test_the_agent_is_used_if_the_key_file_is_missing(tmp_path: Path) -> None:
    assert configured("identitiesonly", lambdafs_ssh_private_key_file=tmp_path / "none") == ["no"]


@pytest.mark.parametrize(("drops", "attempts"), [(0, 1), (1, 2)])
def test_a_connection_that_the_bastion_drops_is_repeated(tmp_path: Path, drops: int, attempts: int) -> None:
    """The real ssh runs the ProxyCommand, in which a script takes the place of the connection to the bastion."""
    log, fake = tmp_path / "log", tmp_path / "ssh"
    fake.write_text(
        f'#!/bin/sh\necho "$@" >> {log}\n[ $(wc -l < {log}) -gt {drops} ] || exit 255\necho SSH-2.0-vm; read version\n',
        encoding="utf-8",
    )
    fake.chmod(0o700)
    given = {"lambdafs_connection": "bastion", "lambdafs_bastion": "me@jump:2", "ansible_ssh_args": "-C -F '100% mine'"}
    options = Roles("settings", instance_id="i-1", **CONNECTION, **given).value("ansible_ssh_common_args")
    command = [str(shutil.which("ssh")), "-v", "-F", "none", *shlex.split(options), "vm"]
    variables = os.environ | {"PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}"}
    done = subprocess.run(command, env=variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert "remote software version vm" in done.stderr
    assert log.read_text(encoding="utf-8").splitlines() == ["-F 100% mine -W vm:22 ssh://me@jump:2"] * attempts
