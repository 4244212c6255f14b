"""Only a benchmark's own files are deleted from its run directory."""

from __future__ import annotations

import re

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.run_directory import RUN_DIR
from ansible_collections.lambdafs.cluster.plugins.modules import _benchmark_cleanup

from tests.repository import ROOT
from tests.unit.plugins.modules.running import run

ROLE = "".join(file.read_text(encoding="utf-8") for file in ROOT.glob("roles/benchmark/*/*.yml"))


@pytest.fixture
def directory(tmp_path):
    (tmp_path / "run/__pycache__").mkdir(parents=True)
    for name in (*re.findall(r"run_dir }}/([\w.]+)", ROLE), "__pycache__/benchmark_namenodes.cpython-311.pyc"):
        (tmp_path / "run" / name).touch()
    return tmp_path / "run"


@pytest.fixture
def clean(capsys):
    return lambda path, **options: run(_benchmark_cleanup, capsys, path=str(path), **options)


def test_the_teardown_has_the_path_of_the_role():
    assert f"__benchmark_run_dir: {RUN_DIR}\n" in ROLE


def test_all_that_the_role_writes_is_deleted(clean, directory):
    runs = [clean(directory, strict=True, _ansible_check_mode=is_dry) for is_dry in (True, False, False)]
    assert ([one["changed"] for one in runs], directory.exists()) == ([True, True, False], False)


@pytest.mark.parametrize("name", ["leader.log.1", "__pycache__/mine.pyc"])
def test_another_file_stays_and_blocks_the_next_run(clean, directory, name, monkeypatch):
    (directory / name).touch()
    assert name in clean(directory, strict=True)["msg"]
    assert (directory / "leader.log").exists()
    warnings = []
    monkeypatch.setattr(_benchmark_cleanup.AnsibleModule, "warn", warnings.append)
    assert (clean(directory)["changed"], name in str(warnings)) == (True, True)
    assert [path for path in directory.rglob("*") if path.is_file()] == [directory / name]


def test_a_link_is_neither_followed_nor_deleted(clean, directory):
    (link := directory.with_name("link")).symlink_to(directory)
    assert clean(link, strict=True)["failed"]
    assert not clean(link)["changed"]
