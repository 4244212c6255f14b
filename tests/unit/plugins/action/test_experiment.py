"""The action plugins of experiments, as Ansible calls them."""

from __future__ import annotations

from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.template import Templar
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info as experiment_info
from ansible_collections.lambdafs.cluster.plugins.action import experiment_report

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, LATENCY, ONE_RUN, earlier, measured

READY = sorted((ROOT / "roles/experiment/files").glob("*.yml"))


def run(plugin: Any, arguments: dict[str, Any], *, check: bool = False) -> dict[str, Any]:
    loader = DataLoader()
    task = Task()
    task.args, task.check_mode, task.diff = arguments, check, True
    action = plugin.ActionModule(
        task=task, connection=Mock(), play_context=None, loader=loader, templar=Templar(loader), shared_loader_obj=None
    )
    found: dict[str, Any] = action.run(task_vars={})
    return found


@pytest.mark.parametrize("file", READY, ids=lambda file: file.stem)
def test_an_experiment_that_comes_with_the_collection_can_be_planned(file: Path, tmp_path: Path) -> None:
    found = run(experiment_info, {"file": str(file), "folder": str(tmp_path), "deployment": {}})
    assert found["definition"]["name"] == file.stem
    assert found["plan"]["left"] == found["plan"]["total"] >= 6
    assert found["estimate"]["seconds"] > 0


def test_the_estimate_prices_the_vms_that_are_launched(tmp_path: Path) -> None:
    arguments = {"file": str(READY[0]), "folder": str(tmp_path), "deployment": {}, "hourly_prices": {"lambdafs": 2}}
    found = run(experiment_info, arguments)["estimate"]
    assert found["client_usd"] == 2 * found["client_hours"]["lambdafs"] > 0


def test_a_missing_or_invalid_file_is_reported(tmp_path: Path) -> None:
    arguments = {"file": str(tmp_path / "x.yml"), "folder": str(tmp_path), "deployment": {}}
    found = run(experiment_info, arguments)
    assert found["failed"]
    assert "x.yml cannot be read (No such file or directory), expected the file of an experiment" in found["msg"]
    (tmp_path / "x.yml").write_text("clients: 1\noperation: write\n", encoding="utf-8")
    assert "key 'operation' is unknown" in run(experiment_info, arguments)["msg"]


@pytest.mark.slow
def test_a_second_report_changes_nothing_and_check_mode_writes_nothing(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", "clients: [0, 1]\nrepetitions: 2\noperations: write\n", latency_ms=LATENCY)
    arguments = {"folders": [str(directory)], "path": str(tmp_path / "report")}
    reported = run(experiment_report, arguments, check=True)
    assert reported["changed"] is True
    assert not (tmp_path / "report").exists()
    assert "usd_per_million_ops" in reported["diff"][0]["after"]
    assert run(experiment_report, arguments)["changed"]
    names = {"results.csv", "manifest.json", "figure.svg", "figure.png", "ratios.txt", "ratios.csv"}
    assert {file.name for file in (tmp_path / "report").iterdir()} == {*names, "figure-caption.txt", "panels"}
    again = run(experiment_report, arguments)
    assert not again["changed"]
    assert again["ratios"] == (tmp_path / "report/ratios.txt").read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["results.csv", "manifest.json"])
def test_a_report_replaces_only_an_earlier_report(tmp_path: Path, name: str) -> None:
    directory = measured(tmp_path / "one", ONE_RUN, latency_ms=LATENCY)
    mine = tmp_path / "report" / name
    mine.parent.mkdir()
    mine.write_text("{}", encoding="utf-8")
    assert name in run(experiment_report, {"folders": [str(directory)], "path": str(mine.parent)})["msg"]
    assert [file.read_bytes() for file in mine.parent.iterdir()] == [b"{}"]


def test_results_of_the_earlier_format_do_not_count_as_done(tmp_path: Path) -> None:
    earlier(tmp_path / "one")
    (tmp_path / "one.yml").write_text(ONE_RUN, encoding="utf-8")
    found = run(experiment_info, {"file": str(tmp_path / "one.yml"), "folder": str(tmp_path), "deployment": {}})
    assert (found["earlier_format"], found["plan"]["done"]) == (True, 0)


def test_results_of_the_former_mix_move_to_an_unused_directory(tmp_path: Path) -> None:
    former = "clients: 1\noperations: random_workload\n"
    measured(tmp_path / "mixed-trial", former)
    (tmp_path / "mixed-trial-earlier").mkdir()
    arguments = {"folder": str(tmp_path), "deployment": DEPLOYMENT}
    found = run(experiment_info, arguments | {"file": str(ROOT / "roles/experiment/files/mixed-trial.yml")})
    assert (found["earlier_format"], found["earlier_folder"]) == (True, str(tmp_path / "mixed-trial-earlier-2"))


@pytest.mark.parametrize(("stored", "is_earlier"), [("", True), ("paper_figure: 8", False)])
def test_results_with_other_bursts_than_the_named_figure_move(tmp_path: Path, stored: str, is_earlier: bool) -> None:
    text = "clients: 1\noperations: random_workload\n"
    measured(tmp_path / "one", text + stored)
    (tmp_path / "one.yml").write_text(f"{text}paper_figure: 8", encoding="utf-8")
    found = run(experiment_info, {"file": str(tmp_path / "one.yml"), "folder": str(tmp_path), "deployment": DEPLOYMENT})
    assert found["earlier_format"] == is_earlier
    assert (found["plan"]["left"] > 0) == is_earlier


@pytest.mark.slow
def test_only_its_own_outdated_panels_are_removed(tmp_path: Path) -> None:
    report, text = tmp_path / "report", "clients: [0, 1]\nrepetitions: 1\nsystems: lambdafs\noperations: "
    run(experiment_report, {"folders": [str(measured(tmp_path / "one", text + "write"))], "path": str(report)})
    (report / "panels/mine.pdf").touch()
    run(experiment_report, {"folders": [str(measured(tmp_path / "two", text + "stat"))], "path": str(report)})
    assert {file.stem.partition("-")[0] for file in report.glob("panels/*")} == {"mine", "stat"}
