# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import json
import random
import shlex
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.splitter import parse_kv
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.next_commands import (
    next_commands,
    playbook_command,
    public_settings,
)

from tests.repository import ROOT


@pytest.fixture(autouse=True)
def in_checkout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)


def commands(environment: dict[str, str] | None = None, **options: Any) -> list[str]:
    given = {"args": ("site.yml",), "inventory": ("default",), "tags": ("all",), **options}
    return [line.strip() for line in next_commands(given, environment or {}, ["default"], "one") if line[0] == " "]


def test_a_plain_run() -> None:
    assert commands() == [
        "ansible-playbook site.yml",
        "ansible-playbook playbooks/stop.yml",
        "ansible-playbook playbooks/teardown.yml -e confirm_teardown=one",
    ]


@pytest.mark.parametrize("started", ["lambdafs.cluster.site", "mine.yml"])
def test_an_installed_collection(started: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine.yml").touch()
    playbooks = [command.split()[1] for command in commands(args=(started,))]
    assert playbooks == [started, "lambdafs.cluster.stop", "lambdafs.cluster.teardown"]


def test_deployment_options_are_in_every_command_and_the_scope_only_in_the_first() -> None:
    first, stop, _teardown = commands(
        {"AWS_PROFILE": "work", "AWS_SECRET_ACCESS_KEY": "hunter2"},
        inventory=("my hosts",),
        extra_vars=("lambdafs_size=trial lambdafs_region=eu-west-1", "@vault.yml", '{"lambdafs_eks": false}'),
        ask_vault_pass=True,
        tags=("ndb",),
        subset="a,localhost",
    )
    shared = (
        "-i 'my hosts' --ask-vault-pass -e lambdafs_size=trial -e lambdafs_region=eu-west-1 -e @vault.yml"
        """ -e '{"lambdafs_eks": false}'"""
    )
    assert first == f"AWS_PROFILE=work ansible-playbook site.yml {shared} --tags ndb --limit a,localhost"
    assert stop == f"AWS_PROFILE=work ansible-playbook playbooks/stop.yml {shared}"


def test_a_confirmation_is_not_repeated() -> None:
    given = ("confirm_format=one lambdafs_size=trial", '{"ndb_sql_schema_confirm_loss": ["t"]}')
    assert commands(extra_vars=given)[0] == "ansible-playbook site.yml -e lambdafs_size=trial"


@pytest.mark.parametrize(
    "argument",
    [
        "lambdafs_ndb_password=hunter2",
        "lambdafs_size=trial lambdafs_ndb_password='a hunter2'",
        "lambdafs_ndb_password=a hunter2",
        "mine=hunter2",
        "backup_passphrase=hunter2",
        '{"eks_openwhisk_auth_system": "hunter2"}',
        "{eks_openwhisk_values: {db: {x: hunter2}}}",
        "zookeeper_jvm_options=-Dx=hunter2",
        "ndb_common_archive=https://me:hunter2@example.org/a.tar.gz",
        "ndb_common_archive=https://example.org/a.tar.gz?X-Amz-Signature=hunter2",
        "{lambdafs_ndb_password: !unsafe hunter2}",
        "lambdafs_size='hunter2",
    ],
)
def test_a_secret_is_hidden_and_the_command_does_not_run_without_it(argument: str) -> None:
    found = commands(extra_vars=(argument,))
    assert "hunter2" not in "".join(found)
    done = subprocess.run(["sh", "-c", f"echo {found[0]}"], env={}, capture_output=True, text=True, check=False)
    assert done.returncode != 0
    assert done.stdout == ""


def test_a_public_value_reaches_ansible_unchanged() -> None:
    generator = random.Random(1)  # noqa: S311
    for _ in range(300):
        value = "".join(generator.choices("ab1 ='\"\\$`{}é\n;", k=generator.randrange(8)))
        variables = {"lambdafs_vpc_name": value}
        *_start, argument = shlex.split(commands(extra_vars=(json.dumps(variables),))[0])
        assert (json.loads(argument) if argument.startswith("{") else parse_kv(argument)) == variables


def test_a_url_with_credentials_is_not_public() -> None:
    given = {"zookeeper_archive": "https://example.org/a.tgz?signature=1", "ndb_common_archive": "/b.tgz"}
    assert public_settings(given, "hidden") == given | {"zookeeper_archive": "hidden"}


def test_a_variable_of_this_run_can_be_removed() -> None:
    options = {"args": ("site.yml",), "extra_vars": ["lambdafs_client_count=2 lambdafs_size=trial"]}
    command = playbook_command(options, {}, [], "renew", {"lambdafs_client_count": None})
    assert command == "ansible-playbook playbooks/renew.yml -e lambdafs_size=trial"
