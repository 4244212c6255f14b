"""Only a benchmark's own files are deleted from its run directory."""

from __future__ import annotations

import grp
import os
import re
from getpass import getuser

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.run_directory import MARK, RUN_DIR
from ansible_collections.lambdafs.cluster.plugins.modules import _benchmark_cleanup, _benchmark_prepare

from tests.repository import ROOT
from tests.unit.plugins.modules.running import run

ROLE = "".join(file.read_text(encoding="utf-8") for file in ROOT.glob("roles/benchmark/*/*.yml"))


@pytest.fixture
def directory(tmp_path):
    (tmp_path / "run/__pycache__").mkdir(parents=True)
    names = [*re.findall(r"run_dir }}/([\w.]+)", ROLE), *re.findall(r"\b(\w+\.(?:py|json|txt))'?: ", ROLE)]
    for name in (*names, "__pycache__/benchmark_namenodes.cpython-311.pyc"):
        (tmp_path / "run" / name).touch()
    return tmp_path / "run"


@pytest.fixture
def clean(capsys):
    return lambda path, **options: run(_benchmark_cleanup, capsys, path=str(path), **options)


@pytest.fixture
def prepare(capsys, tmp_path):
    given = {"owner": getuser(), "group": grp.getgrgid(os.getgid()).gr_name, "utility": str(tmp_path)}
    return lambda path, **options: run(_benchmark_prepare, capsys, path=str(path), **given, **options)


def test_a_run_starts_without_the_files_of_the_previous_one(prepare, directory, tmp_path):
    (tmp_path / "output/a").mkdir(parents=True)
    for name in (".leader_key", "a/paths.txt"):
        (tmp_path / "output" / name).touch()
    found = prepare(directory, files={"plan.json": "{}"}, directories=["data"], outputs=["output", "data", "none"])
    assert found["earlier"] == ["output/a/paths.txt"]
    assert (tmp_path / "data").is_dir()
    assert {file.name: file.stat().st_mode & 0o777 for file in directory.iterdir()} == {"plan.json": 0o600, MARK: 0o600}


def test_the_teardown_has_the_path_of_the_role():
    assert f"__benchmark_run_dir: {RUN_DIR}\n" in ROLE


def test_all_that_the_role_writes_is_deleted(clean, directory):
    runs = [clean(directory, _ansible_check_mode=is_dry) for is_dry in (True, False, False)]
    assert [one["changed"] for one in runs] == [True, True, False]
    assert not directory.exists()


@pytest.mark.parametrize("name", ["leader.log.1", "__pycache__/mine.pyc"])
def test_another_file_stays_and_blocks_the_next_run(clean, prepare, directory, name, monkeypatch):
    (directory / name).touch()
    assert name in prepare(directory)["msg"]
    assert (directory / "leader.log").exists()
    warnings = []
    monkeypatch.setattr(_benchmark_cleanup.AnsibleModule, "warn", warnings.append)
    assert clean(directory)["changed"] is True
    assert name in str(warnings)
    assert [path for path in directory.rglob("*") if path.is_file()] == [directory / name]


@pytest.mark.parametrize("name", ["paths.txt", "plan.json"])
def test_a_directory_of_the_user_keeps_a_file_that_is_named_like_ours(clean, prepare, tmp_path, name):
    (mine := tmp_path / "run").mkdir()
    (mine / name).touch()
    assert prepare(mine).get("failed")
    assert clean(mine)["changed"] is False
    assert (mine / name).exists()


def test_a_follower_that_never_started_is_cleaned_up(clean, prepare, tmp_path):
    prepare(directory := tmp_path / "run")
    (directory / "paths.txt").touch()
    assert clean(directory)["changed"] is True
    assert not directory.exists()


def test_the_files_are_written_without_a_temporary_one_that_could_stay(prepare, tmp_path, monkeypatch):
    monkeypatch.delattr("tempfile.mkstemp")
    assert prepare(tmp_path / "run", files={"plan.json": "{}"}).get("changed")


def test_the_parent_of_a_linked_output_directory_is_not_changed(prepare, tmp_path):
    (tmp_path / "disk/results").mkdir(parents=True)
    (tmp_path / "disk").chmod(0o700)
    (tmp_path / "output").symlink_to("disk/results")
    prepare(tmp_path / "run", directories=["output", "."])
    assert [path.stat().st_mode & 0o777 for path in (tmp_path / "disk", tmp_path)] == [0o700, 0o755]


def test_a_link_is_neither_followed_nor_deleted(clean, prepare, directory):
    (link := directory.with_name("link")).symlink_to(directory)
    assert prepare(link)["failed"]
    assert not clean(link)["changed"]
