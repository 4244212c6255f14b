"""A summary is written only from samples and logs that something else proves complete."""

from __future__ import annotations

import json
import random
import shutil
from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.collected import collected_record
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import earlier_formats, summary
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report_files import draw_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import (
    new_summaries,
    read_results,
    store_summaries,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.raw_results import store_experiment
from tests.unit.stored_experiments import without_figures

TEXT = "systems: %s\nclients: %d\nrepetitions: %d\noperations: {random_workload: {workload_duration_ms: 3000}}"


def one_run(directory, system, clients=1, has_record=False):
    (run,) = store_experiment(directory / "one", TEXT % (system, clients, 1)).glob("runs/*")
    if has_record:
        manifest = json.loads((run / "manifest.json").read_bytes()) | {"collected": collected_record(run, {}, ())}
        (run / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    return run


def reduced(run):
    """The run's summary, after it was stored."""
    (result,) = read_results(run.parents[1])
    store_summaries(new_summaries([result]))
    return result.summary


def as_release_0_10_reduced(run, monkeypatch):
    with monkeypatch.context() as patched:
        patched.setattr(summary, "check_samples", Mock())
        reduced(run)
    content = json.loads((run / "summary.json").read_bytes())
    del content["checksum"], content["parts"]["sample_count"]
    (run / "summary.json").write_text(json.dumps(content | {"checksum": summary._checksum(content)}), encoding="utf-8")


@pytest.mark.parametrize("has_record", [False, True])
@pytest.mark.parametrize(("system", "clients"), [("lambdafs", 1), ("hopsfs", 0), ("hopsfs", 2)])
@seed(135)
@settings(max_examples=5, deadline=None, database=None)
@given(st.integers())
def test_a_copy_that_lacks_any_line_has_no_latencies_until_it_is_complete(
    tmp_path_factory, system, clients, has_record, number
):
    chance = random.Random(number)  # noqa: S311
    run = one_run(tmp_path_factory.mktemp("samples"), system, clients, has_record)
    expected = read_results(run.parents[1])[0].summary.latencies()
    if chance.random() < 0.5:
        for copy in list(run.rglob("ALL_OPS.dat")):
            copy.unlink()
    file = chance.choice(sorted(run.rglob("*.txt")))
    lines = file.read_bytes().splitlines(keepends=True)
    file.unlink()
    if kept := chance.choice([0, len(lines) - 1, chance.randrange(len(lines))]):
        file.write_bytes(b"".join(lines[:kept]))
    assert (reduced(run).latencies(), len(reduced(run).missing())) == (None, 1)
    file.write_bytes(b"".join(lines))
    assert expected and reduced(run).latencies() == expected


def test_hopsfs_has_a_sample_for_each_failure_of_a_follower(tmp_path):
    run = one_run(tmp_path, "hopsfs")
    for log in run.glob("*.log"):
        failures = "ms.\n" + "java.io.IOException: no\n" * 2
        log.write_text(log.read_text(encoding="utf-8").replace("ms.\n", failures, 1), encoding="utf-8")
    for is_complete in (False, True):
        with min(run.rglob("READ.txt")).open("a", encoding="ascii") as samples:
            samples.write("17,-5\n")
        assert bool(reduced(run).latencies()) == is_complete


@pytest.mark.parametrize(("name", "has_trials"), [("leader.log", False), ("follower-i-0.log", True)])
def test_a_log_that_lacks_a_line_in_its_middle_is_not_reduced(tmp_path, name, has_trials):
    run = one_run(tmp_path, "lambdafs", has_record=True)
    lines = (run / name).read_bytes().splitlines(keepends=True)
    (run / name).write_bytes(b"".join(lines[:2] + lines[3:]))
    found = reduced(run)
    assert bool(found.trials()) == has_trials
    assert found.load() is None
    assert found.latencies()
    assert found.missing() == [f"{name} differs from the file that the run collected"]


@pytest.mark.parametrize("clients", [0, 1])
def test_a_summary_of_release_0_10_with_too_few_samples_is_rejected_and_then_replaced(tmp_path, monkeypatch, clients):
    run = one_run(tmp_path, "hopsfs", clients)
    expected = read_results(run.parents[1])[0].summary.latencies()
    file = min(run.rglob("READ.txt"))
    file.rename(tmp_path / "away")
    as_release_0_10_reduced(run, monkeypatch)
    assert reduced(run).latencies() is None
    assert "summary.json" in reduced(run).missing()[0]
    (tmp_path / "away").rename(file)
    assert reduced(run).latencies() == expected
    shutil.rmtree(run / "random_workload_data")
    assert reduced(run).latencies() == expected


@pytest.mark.parametrize("system", ["lambdafs", "hopsfs"])
def test_a_sound_summary_of_release_0_10_needs_no_other_file(tmp_path, monkeypatch, system):
    run = one_run(tmp_path, system)
    expected = read_results(run.parents[1])[0].summary.latencies()
    as_release_0_10_reduced(run, monkeypatch)
    before = (run / "summary.json").read_bytes()
    for pattern in ("READ.txt", "ALL_OPS.dat", "*.txt", "*.log"):
        for file in list(run.rglob(pattern)):
            file.unlink()
        assert reduced(run).latencies() == expected
    assert json.loads((run / "summary.json").read_bytes())["parts"].items() >= json.loads(before)["parts"].items()


def test_the_tables_of_an_earlier_release_are_read_once_for_all_runs(tmp_path, monkeypatch):
    without_figures(monkeypatch)
    directory = store_experiment(tmp_path / "one", TEXT % ("lambdafs", 0, 3))
    draw_report([directory], directory).write()
    for file in list(directory.rglob("summary.json")):
        file.unlink()
    assert list(earlier_formats.reported_samples(directory).values()) == [200] * 3
    monkeypatch.setattr(earlier_formats, "stored_rows", reader := Mock(wraps=earlier_formats.stored_rows))
    assert (len(new_summaries(read_results(directory))), reader.call_count) == (3, 2)
