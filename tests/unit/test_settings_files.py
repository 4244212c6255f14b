"""Which deployment a checkout addresses, wherever its user has saved the settings."""

from __future__ import annotations

import json
import os
import re
import subprocess
import tarfile

import pytest

from tests.e2e.harness.checkouts import copy_checkout
from tests.repository import commit_all


@pytest.fixture(scope="module")
def origin(tmp_path_factory):
    directory = copy_checkout(tmp_path_factory.mktemp("origin"))
    commit_all(directory)
    return directory


@pytest.fixture
def clone(origin, tmp_path):
    run(tmp_path, "git", "clone", "--quiet", str(origin), "clone")
    return tmp_path / "clone"


def run(directory, *command):
    environment = os.environ | {"ANSIBLE_CONFIG": str(directory / "ansible.cfg")}
    done = subprocess.run(
        command, cwd=directory, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def append(file, text):
    file.parent.mkdir(exist_ok=True)
    with file.open("a", encoding="utf-8") as stream:
        stream.write(f"{text}\n")


def settings(clone, inventory, *arguments):
    """The variables next to an inventory, read without querying EC2."""
    append(clone / inventory / "hosts", "vm")
    command = ["ansible-inventory", f"--inventory={inventory}/hosts", "--playbook-dir=playbooks", "--host=vm"]
    # On standard output, ansible-core 2.22 masks the values of a Vault file
    output = clone.parent / "settings.json"
    run(clone, *command, f"--output={output}", *arguments)
    return json.loads(output.read_text(encoding="utf-8"))


@pytest.mark.parametrize("inventory", ["inventory", "inventory/lab"])
def test_a_vault_file_adds_to_the_other_settings(clone, inventory):
    append(clone / "group_vars/all.yml", "lambdafs_cluster_name: prod\nlambdafs_size: paper")
    append(clone / "group_vars/all/settings.yml", "lambdafs_size: trial")
    append(clone / "group_vars/all/vault.yml", "lambdafs_ndb_password: encrypted")
    append(clone / "password", "password")
    run(clone, "ansible-vault", "encrypt", "--vault-password-file=password", "group_vars/all/vault.yml")
    found = settings(clone, inventory, "--vault-password-file=password")
    expected = {"lambdafs_cluster_name": "prod", "lambdafs_size": "trial", "lambdafs_ndb_password": "encrypted"}
    assert {name: found.get(name) for name in expected} == expected


def test_the_quick_start_survives_an_update(origin, clone):
    commands = re.findall(r"^echo .* >> .*", (clone / "README.md").read_text(encoding="utf-8"), re.MULTILINE)
    run(clone, "bash", "-ec", "\n".join(commands))
    assert run(clone, "git", "status", "--porcelain") == ""
    append(origin / "group_vars/all.yml", "# lambdafs_new_setting: 1")
    commit_all(origin)
    run(clone, "git", "pull", "--quiet", "--ff-only")
    found = settings(clone, "inventory")
    assert (found["lambdafs_size"], found["lambdafs_stop_after"]) == ("trial", "8h")


def test_a_playbook_in_the_checkouts_root_reads_both_places_with_any_inventory(clone):
    append(clone / "group_vars/all.yml", "lambdafs_cluster_name: prod")
    append(clone / "group_vars/all/settings.yml", "lambdafs_size: trial")
    found = settings(clone, "own", "--playbook-dir=.")
    assert (found["lambdafs_cluster_name"], found["lambdafs_size"]) == ("prod", "trial")


def test_the_tarball_has_none_of_the_users_files(clone, tmp_path):
    append(clone / "group_vars/all/vault.yml", "lambdafs_ndb_password: secret")
    run(clone, "ansible-galaxy", "collection", "build", "--output-path", str(tmp_path))
    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as archive:
        files = {member.name for member in archive if "group_vars/all" in member.name and not member.isdir()}
    assert files == {"group_vars/all.yml", "inventory/group_vars/all/00-all.yml"}
