"""scripts/check.py, run as a program without AWS, an inventory or a state directory."""

from __future__ import annotations

import re
import shutil

import pytest

from tests.repository import ROOT
from tests.unit.scripts.test_draw import shell

CHECK = f"python {ROOT}/scripts/check.py"
MANUAL = (ROOT / "docs/experiments.md").read_text(encoding="utf-8")
VAULT = "$ANSIBLE_VAULT;1.1;AES256"


def hourly(output):
    return float(re.findall(r"\$([\d.]+) an hour", output)[0])


@pytest.mark.slow
def test_the_manual_has_the_cost_of_each_included_experiment(tmp_path):
    done = shell(f"{CHECK} {ROOT}/roles/experiment/files/*-paper.yml", tmp_path, tmp_path)
    printed = re.findall(r"^(\S+)-paper: .*; about \$([\d.]+),", done.stdout, re.MULTILINE)
    documented = re.findall(r"^\| `(\S+)` \|.*\| \$(\d+) \|$", MANUAL, re.MULTILINE)
    assert (done.returncode, len(printed)) == (0, 10), done.stderr
    assert {name: int(cost) for name, cost in documented} == {name: round(float(cost)) for name, cost in printed}


@pytest.mark.slow
def test_the_manual_shows_the_output(tmp_path):
    ((arguments, output),) = re.findall(r"python scripts/check.py (.*)\n```\n\n```text\n([^`]*)", MANUAL)
    assert shell(f"{CHECK} {arguments}", tmp_path, tmp_path).stdout.split() == output.split()


@pytest.mark.slow
def test_the_installed_collection_reads_the_settings_of_the_project_and_reports_each_file(tmp_path):
    installed = tmp_path / "ansible_collections/lambdafs/cluster"
    for name in ("meta", "plugins", "roles", "scripts"):
        shutil.copytree(ROOT / name, installed / name)
    settings = tmp_path / "project/group_vars/all"
    settings.mkdir(parents=True)
    secret = f"lambdafs_ndb_password: !vault |\n  {VAULT}\n  00\n"
    (settings / "settings.yml").write_text(f"lambdafs_size: trial\nlambdafs_stop_after: 8h\n{secret}", encoding="utf-8")
    (settings / "vault.yml").write_text(f"{VAULT}\n00\n", encoding="utf-8")
    (tmp_path / "wrong.yml").write_text("clients: 1\noperations: read\n", encoding="utf-8")
    command = f"python {installed}/scripts/check.py '~/wrong.yml' cache-trial cache -e lambdafs_stop_after=1h"
    done = shell(command, tmp_path / "project", tmp_path)
    assert done.returncode == 1, done.stderr
    assert "It stops 1h after" in done.stdout, done.stderr
    assert 1 < hourly(done.stdout) < 2
    skipped, wrong, missing = done.stderr.splitlines()
    assert "vault.yml" in skipped
    assert "operations has 'read'" in wrong
    assert "cache-trial" in missing


@pytest.mark.slow
@pytest.mark.parametrize("setting", ["lambdafs_cloud=none", "lambdafs_client_instance_type=x9.large"])
def test_there_is_no_cost_without_all_prices(tmp_path, setting):
    done = shell(f"{CHECK} clients-trial -e {setting}", tmp_path, tmp_path)
    assert done.returncode == 0, done.stderr
    assert "minutes" in done.stdout, done.stderr
    assert "$" not in done.stdout, done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "named"),
    [
        ("lambdafs_sise=trial lambdafs_size=tiny lambdafs_stop_after=soon", ["lambdafs_sise", "tiny", "soon"]),
        ("@missing.yml", ["missing.yml"]),
    ],
)
def test_wrong_settings_give_no_cost(tmp_path, settings, named):
    done = shell(f"{CHECK} clients-trial -e '{settings}'", tmp_path, tmp_path)
    assert (done.returncode, done.stdout) == (1, "")
    assert all(name in line for name, line in zip(named, done.stderr.splitlines(), strict=True))


def test_a_python_without_ansible_is_named(tmp_path):
    done = shell("python -S scripts/check.py clients-trial", ROOT, tmp_path)
    assert done.returncode == 1
    assert "pip install" in done.stderr
    assert "Traceback" not in done.stderr
