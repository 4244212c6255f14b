"""The check that a benchmark's results can be stored."""

from __future__ import annotations

import shutil
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.results_dir import results_dir_problem


def test_a_directory_that_can_be_created_passes_and_is_not_created(tmp_path):
    assert (results_dir_problem(str(tmp_path / "a/b")), list(tmp_path.iterdir())) == ("", [])


@pytest.mark.parametrize("name", ["file", "file/results", "dangling/results", "/proc/results"])
def test_a_place_that_cannot_be_written_is_reported(tmp_path, name):
    (tmp_path / "file").touch()
    (tmp_path / "dangling").symlink_to("unmounted")
    assert "benchmark_results_dir" in results_dir_problem(str(tmp_path / name))


def test_a_full_file_system_is_reported(tmp_path, monkeypatch):
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=3 << 20))
    assert "has 3 MiB free" in results_dir_problem(str(tmp_path))
