"""Settings that a run would ignore are reported."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible import context
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import Templar
from ansible_collections.lambdafs.cluster.plugins.plugin_utils import misplaced_settings as misplaced

from tests.repository import ROOT

FILE = ROOT / "inventory" / "lambdafs.aws_ec2.yml"
NAME = "lambdafs_cluster_name: prod"
VAULT = VaultLib().encrypt("lambdafs_ndb_password: encrypted", VaultSecret(b"password")).decode()


@pytest.mark.parametrize(
    ("file", "content", "reason"),
    [
        ("group_vars/zookeeper.yml", "zookeeper_heap_mb: 512", "sets zookeeper_heap_mb where Ansible does not read it"),
        ("host_vars/localhost", "lambdafs_eks: false", "sets lambdafs_eks where Ansible does not read it"),
        ("inventory/host_vars/localhost.yml", "lambdafs_eks: false", "sets lambdafs_eks for localhost only"),
        ("inventory/group_vars/zookeeper.yml", "lambdafs_zookeeper_count: 5", "for zookeeper only"),
        ("inventory/group_vars/zookeeper.yml", "{zookeeper_heap_mb: 512, lambdafs_ssh_user: admin}", ""),
        ("group_vars/web.yml", "{port: 80, stop_timeout: 5}", ""),
        ("group_vars/all.yml", "lambdafs_eks: false", ""),
    ],
)
def test_settings_where_they_are_passed_over(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, file: str, content: str, reason: str
) -> None:
    """In a checkout, as site.yml is run there."""
    monkeypatch.setattr(misplaced, "COLLECTION", tmp_path)
    roles = ("roles/zookeeper/defaults", "roles/stop/tasks")
    for folder in (*roles, "group_vars", "host_vars", "inventory/group_vars", "inventory/host_vars"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "inventory/group_vars/all.yml").symlink_to(tmp_path / "group_vars/all.yml")
    (tmp_path / "site.yml").touch()
    (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / file).write_text(content, encoding="utf-8")
    inventories, playbooks = [str(tmp_path / "inventory" / FILE.name)], [str(tmp_path / "site.yml")]
    shutil.copy(FILE, inventories[0])
    found = [*misplaced.misplaced_settings(DataLoader(), inventories, playbooks)]
    found += misplaced.partial_settings(DataLoader(), inventories, misplaced.CONNECTION_SETTINGS)
    assert [reason in line and str(tmp_path / file) in line for line in found] == ([True] if reason else [])


@pytest.mark.parametrize("playbook", ["site", "teardown", "iam_policy"])
def test_a_playbook_refuses_ignored_settings_and_warns_of_partial_ones(tmp_path: Path, playbook: str) -> None:
    (tmp_path / "hosts").touch()
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "zookeeper.yml").write_text("lambdafs_eks: false", encoding="utf-8")
    done = subprocess.run(
        ["ansible-playbook", f"lambdafs.cluster.{playbook}", "-i", "hosts", "-e", "lambdafs_project=my project"],
        cwd=tmp_path,
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "HOME": str(tmp_path)},
        capture_output=True,
        text=True,
        check=False,
    )
    said = " ".join((done.stdout + done.stderr).split())
    assert done.returncode == 2, said
    assert "-e has 'project' outside of a value" in said
    assert "sets lambdafs_eks for zookeeper only" in said
    assert "changed=0" in said
    assert "DEPRECATION" not in said


def test_ignored_settings_are_a_problem_of_the_run(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(context, "CLIARGS", {"args": ["lambdafs.cluster.site"]})
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "all.yml").write_text("lambdafs_eks: false", encoding="utf-8")
    (problem,), warnings = misplaced.check_sources(DataLoader(), {"ansible_inventory_sources": [str(FILE)]}, Templar())
    assert "sets lambdafs_eks where Ansible does not read it" in problem
    assert warnings == []


def test_without_an_inventory_the_settings_beside_it_are_missed(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(misplaced, "COLLECTION", tmp_path)
    (tmp_path / "roles").mkdir()
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "all.yml").write_text("lambdafs_region: eu-west-1", encoding="utf-8")
    (tmp_path / "site.yml").touch()
    (line,) = misplaced.misplaced_settings(DataLoader(), ["/nowhere/hosts"], [str(tmp_path / "site.yml")])
    assert f"expected it next to the inventory: pass -i {FILE}" in line


def test_settings_of_ones_own_folder_are_missed_with_the_collections_inventory(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "all.yml").write_text("lambdafs_region: eu-west-1", encoding="utf-8")
    (line,) = misplaced.misplaced_settings(DataLoader(), [str(FILE)], ["lambdafs.cluster.site"])
    assert line.endswith(f"pass it with -e @{tmp_path}/group_vars/all.yml")


def test_settings_beside_ones_own_playbook_are_left_to_it(tmp_path: Path) -> None:
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "all.yml").write_text("lambdafs_region: eu-west-1", encoding="utf-8")
    (tmp_path / "own.yml").touch()
    assert [*misplaced.misplaced_settings(DataLoader(), [str(FILE)], [str(tmp_path / "own.yml")])] == []


def test_settings_of_another_deployment_are_left_alone(tmp_path: Path) -> None:
    (tmp_path / "hosts").touch()
    assert [*misplaced.misplaced_settings(DataLoader(), [str(tmp_path / "hosts")], [str(ROOT / "site.yml")])] == []


@pytest.fixture
def checkout(monkeypatch, tmp_path):
    """The variables files of a fresh clone, in which site.yml is run."""
    for name in ("group_vars", "inventory"):
        shutil.copytree(ROOT / name, tmp_path / name, symlinks=True)
    for own in (tmp_path / "group_vars/all").iterdir():
        if not own.is_symlink():
            own.unlink()
    save(tmp_path, {"site.yml": "", "roles/zookeeper/defaults/main.yml": ""})
    monkeypatch.setattr(misplaced, "COLLECTION", tmp_path)
    monkeypatch.setattr(context, "CLIARGS", {"args": [str(tmp_path / "site.yml")]})
    return tmp_path


def save(directory, files):
    for name, content in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(content, encoding="utf-8")


def check(inventory):
    return misplaced.check_sources(DataLoader(), {"ansible_inventory_sources": [str(inventory)]}, Templar())


@pytest.mark.parametrize("inventory", ["inventory", "inventory/lab"])
def test_the_documented_files_are_accepted(checkout, inventory):
    files = {"group_vars/all.yml": NAME, "group_vars/all/vars": "lambdafs_eks: false", "group_vars/all/vault": VAULT}
    save(checkout, files)
    assert check(checkout / inventory) == ([], [])


@pytest.mark.parametrize(
    ("files", "advice"),
    [
        ({"group_vars/all.yaml": NAME}, "move it into {}/group_vars/all/"),
        ({"group_vars/aws_ec2/own.yml": NAME}, "move it into {}/group_vars/all/"),
        ({"inventory/group_vars/all.yml": NAME}, "move it into {}/inventory/group_vars/all/"),
        (
            {"group_vars/zookeeper/own.yml": "zookeeper_heap_mb: 1", "inventory/group_vars/zookeeper.yml": ""},
            "merge it into {}/inventory/group_vars/zookeeper.yml",
        ),
    ],
)
def test_the_advice_leads_to_a_file_that_is_read_and_hides_none(checkout, files, advice):
    save(checkout, files)
    (problem,), _warnings = check(checkout / "inventory")
    file, target = checkout / next(iter(files)), Path(problem.split()[-1])
    assert problem.startswith(str(file))
    assert problem.endswith(advice.format(checkout))
    file.rename(target / file.name if target.is_dir() else target)
    assert check(checkout / "inventory") == ([], [])


def test_the_connection_settings_cannot_be_hidden(checkout):
    save(checkout, {"inventory/group_vars/aws_ec2/own.yml": "zookeeper_heap_mb: 1"})
    (problem,), _warnings = check(checkout / "inventory")
    assert problem.endswith(f"into {checkout}/group_vars/all/, and remove {checkout}/inventory/group_vars/aws_ec2")


@pytest.mark.parametrize(
    ("files", "is_rejected"),
    [
        ({"all.yml": NAME, "all/vault.yml": VAULT}, True),
        ({"all.yml": NAME, "all/.keep": ""}, True),
        ({"all.yml": VAULT, "all/vars.yml": NAME}, True),
        ({"all.yaml": "aws_region: eu-west-1", "all.yml": NAME}, True),
        ({"zookeeper.json": '{"zookeeper_heap_mb": 512}', "zookeeper": ""}, True),
        ({"all.yml": f"# {NAME}", "all/vars.yml": NAME}, False),
        ({"web.yml": "port: 80", "web/vars.yml": "port: 81"}, False),
    ],
)
def test_a_hidden_file_next_to_ones_own_inventory(monkeypatch, tmp_path, files, is_rejected):
    monkeypatch.setattr(context, "CLIARGS", {})
    save(tmp_path / "group_vars", files)
    problems, _warnings = check(tmp_path)
    assert [line.split()[0] for line in problems] == [str(tmp_path / "group_vars" / next(iter(files)))] * is_rejected


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        ({"group_vars/all/settings.yml.txt": NAME}, "extension"),
        ({"group_vars/all/vault.enc": VAULT}, "extension"),
        ({"group_vars/vault.yml": VAULT}, "encrypted"),
        ({"group_vars/all.yml": NAME, "group_vars/all/settings.yml": "lambdafs_cluster_name: test"}, "overrides"),
    ],
)
def test_a_file_that_may_be_ignored_on_purpose_gets_a_warning(checkout, files, reason):
    save(checkout, files)
    problems, (warning,) = check(checkout / "inventory")
    assert problems == []
    assert reason in warning
    assert [name for name in files if str(checkout / name) not in warning] == []


def test_a_file_that_is_passed_as_advised_is_accepted(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    save(tmp_path, {"group_vars/all.yml": NAME})
    monkeypatch.setattr(context, "CLIARGS", {"args": ["lambdafs.cluster.site"], "extra_vars": ["@group_vars/all.yml"]})
    assert check(FILE) == ([], [])


def test_settings_beside_the_playbooks_are_rejected(checkout):
    save(checkout, {"playbooks/group_vars/all.yml": NAME})
    (problem,), _warnings = check(checkout / "inventory")
    assert str(checkout / "playbooks/group_vars/all.yml") in problem


@pytest.mark.parametrize(
    ("variables", "named"),
    [
        ({"lambdafs_state_dir": "{{ playbook_dir }}/../state"}, ["lambdafs_state_dir"]),
        ({"ansible_ssh_private_key_file": "{{ playbook_dir }}/key"}, ["ansible_ssh_private_key_file"]),
        ({"web_root": "{{ playbook_dir }}/www", "lambdafs_state_dir": "/home/playbook_dir"}, []),
        ({"backup_location": "backups"}, ["backup_location"]),
        ({"backup_location": "playbooks/backups", "deployment_metrics_dir": "new"}, []),
        ({"backup_location": "s3://backups", "deployment_metrics_dir": None}, []),
    ],
)
def test_a_path_that_starts_at_the_playbooks_is_rejected(checkout, monkeypatch, variables, named):
    (checkout / "playbooks/backups").mkdir(parents=True)
    monkeypatch.chdir(checkout)
    assert [text.split()[0] for text in misplaced.paths_from_the_playbooks(variables)] == named
