"""How the real ssh interprets the inventory's options. tests/e2e/test_installed_collection.py logs in with them."""

from __future__ import annotations

import re
import shlex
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
