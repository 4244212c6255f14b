"""The runs of an experiment, and which are pending given a directory of results."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import (
    all_measurements,
    estimate,
    paths_of,
    plan_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from hypothesis import given, seed, settings
from hypothesis import strategies as st

FILE = b"clients: [1, 3]\nrepetitions: 2\noperations: [write, stat]\n"


def definition(text: bytes = FILE) -> dict[str, Any]:
    return {**read_experiment(text, "x.yml"), "deployment": {"size": "trial"}}


def leave(folder: Path, run: dict[str, Any], minute: int, *problems: str) -> Path:
    """The files that the role benchmark writes for a run of one minute."""
    own = folder / "runs" / f"2026-12-22T10{minute:02}00Z-{run['benchmark']}"
    own.mkdir(parents=True)
    outcome = {"phase": "ended", "problems": list(problems), "ended": f"2026-12-22T10:{minute + 1:02}:00Z"}
    (own / "manifest.json").write_text(json.dumps({"labels": run["labels"], "outcome": outcome}), encoding="utf-8")
    return own


def runs(plan: dict[str, Any]) -> list[dict[str, Any]]:
    return [run for part in plan["systems"].values() for size in part["sizes"] for run in size["runs"]]


def test_all_runs_are_pending_without_results(tmp_path: Path) -> None:
    plan = plan_of(definition(), read_results(tmp_path))
    assert {key: plan[key] for key in ("total", "done", "left", "warmups", "preparations", "failed")} == {
        "total": 16,
        "done": 0,
        "left": 16,
        "warmups": 16,
        "preparations": 4,
        "failed": 0,
    }
    assert list(plan["systems"]) == ["lambdafs", "hopsfs"]
    sizes = plan["systems"]["lambdafs"]["sizes"]
    assert [size["clients"] for size in sizes] == [3, 1]
    assert [(run["benchmark"], run["labels"]["repetition"]) for run in sizes[0]["runs"]] == [
        *(("write", number) for number in (0, 1, 0, 2)),
        *(("stat", number) for number in (0, 1, 0, 2)),
    ]
    assert [run["benchmark"] for run in plan["systems"]["hopsfs"]["prepare"]] == [
        "create_subtree",
        "write_files_to_dirs",
    ]


def test_a_run_with_a_problem_or_without_a_manifest_is_repeated(tmp_path: Path) -> None:
    wanted = list(all_measurements(definition()))
    leave(tmp_path, wanted[0], 1)
    leave(tmp_path, wanted[1], 2, "Lost connection to follower")
    (leave(tmp_path, wanted[3], 4) / "manifest.json").unlink()
    plan = plan_of(definition(), read_results(tmp_path))
    assert (plan["done"], plan["left"], plan["failed"]) == (1, 15, 1)
    leave(tmp_path, wanted[1], 5)
    assert plan_of(definition(), read_results(tmp_path))["done"] == 2


def test_other_settings_or_another_deployment_repeat_a_run_but_another_timeout_does_not(tmp_path: Path) -> None:
    for minute, run in enumerate(all_measurements(definition())):
        leave(tmp_path, run, minute)
    results = read_results(tmp_path)
    assert runs(plan_of(definition(), results)) == []
    assert plan_of(definition(FILE + b"settings: {timeout: 60}"), results)["left"] == 0
    assert plan_of(definition(FILE + b"settings: {trials: 1}"), results)["left"] == 16
    assert plan_of(definition() | {"deployment": {"size": "paper"}}, results)["left"] == 16
    assert plan_of(definition(FILE + b"hopsfs_namenodes: 2"), results)["left"] == 8
    more = plan_of(definition(FILE.replace(b"[1, 3]", b"[1, 2, 3]")), results)
    assert {run["labels"]["clients"] for run in runs(more)} == {2}


@seed(1)
@settings(max_examples=50, deadline=None)
@given(st.sets(st.integers(0, 15)))
def test_every_run_is_either_done_or_pending(tmp_path_factory: pytest.TempPathFactory, done: set[int]) -> None:
    directory = tmp_path_factory.mktemp("results")
    wanted = list(all_measurements(definition()))
    for number in done:
        leave(directory, wanted[number], number)
    plan = plan_of(definition(), read_results(directory))
    left = [run["labels"] for run in runs(plan) if run["labels"]["repetition"]]
    assert len(left) == plan["left"] == 16 - len(done)
    assert [
        run["labels"] for number, run in enumerate(wanted) if number not in done and run["labels"] not in left
    ] == []


def test_a_series_by_namenode_deployments_starts_with_the_largest_and_has_its_own_keys(
    tmp_path: Path,
) -> None:
    text = b"clients: 2\nsystems: lambdafs\nrepetitions: 1\noperations: write\n"
    all_four = definition(text) | {"deployment": {"namenodes": 4}}
    several = definition(text + b"namenode_deployments: [1, 2, 4]\n") | {"deployment": {"namenodes": 4}}
    leave(tmp_path, next(all_measurements(all_four)), 1)
    sizes = plan_of(several, [])["systems"]["lambdafs"]["sizes"]
    assert [size["properties"]["serverless.deployments.max"] for size in sizes] == [4, 2, 1]
    assert [size["properties"]["num.write-only.deployments"] for size in sizes] == [2, 1, 0]
    assert [size["runs"][0]["labels"]["deployment"]["namenodes"] for size in sizes] == [4, 2, 1]
    assert plan_of(several, read_results(tmp_path))["left"] == 2
    assert plan_of(all_four, [])["systems"]["lambdafs"]["sizes"][0]["properties"] == {}


def test_paths_come_from_the_preparation_runs(tmp_path: Path) -> None:
    for minute, run in enumerate(plan_of(definition(), [])["systems"]["hopsfs"]["prepare"]):
        output = leave(tmp_path, run, minute) / "output"
        output.mkdir()
        (output / ("createSubtree-1.txt" if minute == 0 else "writeToDirectoryPaths-2.txt")).touch()
    results = read_results(tmp_path)
    found = {name: Path(path).name for name, path in paths_of(definition(), "hopsfs", results).items()}
    assert found == {"create_subtree": "createSubtree-1.txt", "write_files_to_dirs": "writeToDirectoryPaths-2.txt"}
    assert paths_of(definition(), "lambdafs", results) == {}
    assert len(plan_of(definition(), results)["systems"]["lambdafs"]["prepare"]) == 2


def test_past_runs_estimate_the_remaining_time(tmp_path: Path) -> None:
    one = definition(b"clients: [0, 2]\nrepetitions: 1\nwarmups: 0\noperations: list_dirs\nsystems: lambdafs\n")
    wanted = list(all_measurements(one))
    unknown = estimate(plan_of(one, []), [], {})
    assert (unknown["seconds"], unknown["measured"]) == (4 * 120 + 420 + 2 * 60, False)
    leave(tmp_path, wanted[0], 1)
    results = read_results(tmp_path)
    known = estimate(plan_of(one, results), results, {"lambdafs": 1})
    assert (known["measured"], known["seconds"]) == (True, 420 + 2 * 120 + 60 + 60)
    assert known["client_hours"] == {"lambdafs": round(780 / 3600, 4)}
    assert estimate(plan_of(one, results), results, {"lambdafs": 2})["seconds"] == 360


def test_a_short_trial_does_not_shorten_the_forecast_of_long_runs(tmp_path: Path) -> None:
    def workload(minutes: int) -> Any:
        operations = f"operations: {{random_workload: {{workload_duration_ms: {minutes * 60_000}}}}}\n"
        return definition(f"clients: 0\nrepetitions: 9\nwarmups: 0\nsystems: lambdafs\n{operations}".encode())

    long = workload(30)
    guess = estimate(plan_of(long, []), [], {})
    leave(tmp_path, next(all_measurements(workload(1))), 1)
    assert estimate(plan_of(long, read_results(tmp_path)), read_results(tmp_path), {}) == guess
    leave(tmp_path, next(all_measurements(long)), 2)  # it has lasted one minute by its clocks
    known = estimate(plan_of(long, read_results(tmp_path)), read_results(tmp_path), {})
    assert known["measured"] and 8 * 1800 <= known["seconds"] < guess["seconds"]


def test_hopsfs_with_and_without_its_cache_share_vms_but_no_results(tmp_path: Path) -> None:
    both = definition(
        b"clients: 1\nrepetitions: 1\nwarmups: 0\noperations: list_dirs\nsystems: [hopsfs, hopsfs_cache]\n"
    )
    plan = plan_of(both, [])
    roots = [part["prepare"][0]["settings"]["subtree_root"] for part in plan["systems"].values()]
    assert roots == ["/benchmark/experiment.hopsfs/prepared"] * 2
    assert estimate(plan, [], {})["client_hours"] == {"hopsfs": pytest.approx(2 * (420 + 360 + 60) / 3600, abs=1e-3)}
    hours = [estimate(plan, [], {"hopsfs_namenode": count})["client_hours"]["hopsfs_namenode"] for count in (0, 1)]
    assert hours == pytest.approx([2 * (420 + 360 + 60) / 3600, 0], abs=1e-3)
    leave(tmp_path, next(all_measurements(both)), 1)
    assert [run["labels"]["system"] for run in runs(plan_of(both, read_results(tmp_path)))] == ["hopsfs_cache"]
