"""Whatever happens to a file of the results, each number is unchanged or named as missing, and none is lost."""

from __future__ import annotations

import gzip
import json
import random
import shutil
import sys
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info as experiment_info
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_summaries
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import results, summary
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import (
    read_definition,
    stored_rows,
    table_rows,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.progress import progress
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report_files import draw_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload import workload_runs
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload_figure import workload_images
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.repository import ROOT
from tests.unit.plugins.action.test_experiment import run
from tests.unit.plugins.module_utils.experiment.test_progress import NO_VMS
from tests.unit.plugins.module_utils.experiment.test_ratios import table
from tests.unit.plugins.module_utils.experiment.test_report import PRICES, drawn
from tests.unit.raw_results import EXAMPLE, store_experiment
from tests.unit.static_hosts import play, write_inventory
from tests.unit.stored_experiments import builds, column, without_figures

TEXT = "clients: 1\nrepetitions: 2\noperations: {random_workload: {workload_duration_ms: 3000}, stat: }"
# The columns that identify a row of each table
KEYS = {
    "results.csv": ("run",),
    "ratios.csv": ("series", "baseline", "operation", "metric"),
    "latency.csv": ("system", "repetition", "operation", "latency_ms"),
    "timeline.csv": ("system", "repetition", "second"),
}
# The columns that say what is missing, and those that count the runs with a value
REMARKS = ("missing", "upper_bounds", "note", "runs", "baseline_runs")
KINDS = (
    *("experiment.json", "manifest.json", "*.csv", "ratios.txt", "runs/*/manifest.json", "runs/*/summary.json"),
    *("runs/*/leader.log", "runs/*/follower-*.log", "runs/*/*/*/*.txt", "runs/*/*/*/ALL_OPS.dat"),
)
DAMAGES = ("delete", "cut", "cut at a line", "compress", "zeros", "another file", "empty object")


@pytest.fixture(scope="module")
def originals(tmp_path_factory):
    """An experiment with its tables: with summaries, and without as an earlier release left it."""
    directory = store_experiment(tmp_path_factory.mktemp("current") / "one", TEXT)
    with pytest.MonkeyPatch.context() as monkeypatch:
        without_figures(monkeypatch)
        draw_report([directory], directory, PRICES).write()
    earlier = tmp_path_factory.mktemp("earlier") / "one"
    return directory, shutil.copytree(directory, earlier, ignore=shutil.ignore_patterns("summary.json"))


@pytest.fixture
def earlier(originals, tmp_path, monkeypatch):
    without_figures(monkeypatch)
    return shutil.copytree(originals[1], tmp_path / "one")


def cells(directory):
    """Each value of the tables, by table, row and column."""
    return {
        (name, *map(row.get, key), title): text
        for name, key in KEYS.items()
        for row in stored_rows(directory / name)
        for title, text in row.items()
        if text and title not in REMARKS
    }


def files(directory):
    return {file: file.read_bytes() for file in directory.rglob("*") if file.is_file()}


def damage(file, how, share, other):
    content = file.read_bytes()
    place = int(len(content) * share)
    file.unlink()
    if how == "compress":
        file.with_name(f"{file.name}.gz").write_bytes(gzip.compress(content))
    elif how != "delete":
        replacements = {
            "cut": content[:place],
            "cut at a line": content[: content.rfind(b"\n", 0, place) + 1],
            "zeros": content[:place].ljust(len(content), b"\0"),
            "another file": other.read_bytes(),
            "empty object": b"{}",
        }
        file.write_bytes(replacements[how])


@pytest.mark.parametrize("how", DAMAGES)
@pytest.mark.parametrize("kind", KINDS)
@seed(121)
@settings(max_examples=2, deadline=None, database=None)
@given(st.integers())
def test_a_damaged_file_changes_no_number_and_loses_none(originals, tmp_path_factory, kind, how, number):
    chance = random.Random(f"{kind} {how} {number}")  # noqa: S311
    has_summaries = "summary" in kind or chance.random() < 0.3
    original = originals[not has_summaries]
    directory = shutil.copytree(original, tmp_path_factory.mktemp("damaged") / "one")
    file = chance.choice(sorted(directory.glob(kind)))
    # Without a summary, nothing tells a run's file from a well-formed one of another run
    alike = () if has_summaries else (".txt", ".dat") if file.suffix == ".txt" else (file.suffix,)
    others = sorted(one for one in files(directory) if one.suffix not in alike)
    damage(file, how, chance.random(), chance.choice([one for one in others if one != file]))
    expected, before = cells(original), files(directory)
    with pytest.MonkeyPatch.context() as monkeypatch:
        without_figures(monkeypatch)
        for _again in range(2):
            try:
                report = draw_report([directory], directory)
            except ExperimentError as error:
                assert file.parent.name in str(error)
                assert file.name in str(error)
                assert files(directory) == before
                return
            report.write()
            found = cells(directory)
            assert found.items() <= expected.items()
            if found != expected:
                assert not has_summaries
                assert file.relative_to(directory).parts[1] in report.ratios
                assert cells(directory / "earlier/1") == expected


def test_tables_whose_raw_files_are_gone_stay_as_they_are(earlier):
    for file in (*earlier.rglob("*.log"), *earlier.glob("runs/*/*/*/*")):
        file.unlink()
    before = files(earlier)
    with pytest.raises(ExperimentError, match=r"leader\.log is missing"):
        draw_report([earlier], earlier)
    assert files(earlier) == before
    earlier.with_suffix(".yml").write_text(TEXT, encoding="utf-8")
    arguments = {"file": str(earlier.with_suffix(".yml")), "folder": str(earlier.parent)}
    arguments |= {"deployment": read_definition(earlier)["deployment"], "builds": builds("a")}
    assert "leader.log is missing" in run(experiment_info, arguments)["msg"]


def test_a_file_that_no_report_has_written_is_neither_deleted_nor_replaced(tmp_path, monkeypatch):
    without_figures(monkeypatch)
    without_workload = store_experiment(tmp_path / "stat", "clients: 1\nrepetitions: 1\noperations: stat")
    with_workload, paper = store_experiment(tmp_path / "mixed", TEXT), tmp_path / "paper"
    paper.mkdir()
    (paper / "latency.csv").write_text("mine,ms\nread,3\n", encoding="utf-8")
    for _again in range(2):
        draw_report([without_workload], paper).write()
    with pytest.raises(ExperimentError, match=r"latency\.csv"):
        draw_report([with_workload], paper)
    assert (paper / "latency.csv").read_text(encoding="utf-8") == "mine,ms\nread,3\n"
    assert not (paper / "earlier").exists()


def test_figures_that_are_all_that_is_left_of_the_samples_are_kept_until_those_return(earlier, originals):
    manifest = json.loads((earlier / "manifest.json").read_text(encoding="utf-8")) | {"panels": ["panels/a.pdf"]}
    manifest["files"].append("latency.png")
    (earlier / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    (earlier / "panels").mkdir()
    for name in ("panels/a.pdf", "latency.png"):
        (earlier / name).write_text(name, encoding="utf-8")
    for file in (*earlier.glob("*.csv"), *earlier.glob("runs/*/*/*/*")):
        file.unlink()
    draw_report([earlier], earlier).write()
    for name in ("panels/a.pdf", "latency.png"):
        assert not (earlier / name).exists()
        assert (earlier / "earlier/1" / name).read_text(encoding="utf-8") == name
    shutil.copytree(originals[1] / "runs", earlier / "runs", dirs_exist_ok=True)
    draw_report([earlier], earlier).write()
    assert (cells(earlier), len(list(earlier.glob("earlier/*")))) == (cells(originals[0]), 1)


@pytest.mark.slow
def test_no_figure_has_a_series_from_only_some_of_its_runs(earlier):
    first = min(earlier.glob("runs/*"))
    shutil.rmtree(first / "random_workload_data")
    (first / "follower-i-0.log").unlink()
    rows = report_of([earlier])[0]
    lines = {line.get_gid(): len(line.get_xdata()) for axes in figure_of(rows).axes for line in axes.lines}
    assert (lines["lambdafs-latency_mean_ms"], lines["hopsfs-latency_mean_ms"]) == (1, 2)
    images = workload_images(workload_runs(rows))
    for name in ("latency", "timeline"):
        assert {line.partition("-")[0] for line in drawn({"svg": images[f"{name}.svg"]})} == {"hopsfs"}
        assert b"of 1 run are incomplete" in images[f"{name}-caption.txt"]


def test_all_samples_of_lambdafs_are_missed_also_without_a_table(earlier):
    (earlier / "latency.csv").unlink()
    min(earlier.glob("runs/*/*/*/rename.txt")).unlink()
    assert "ALL_OPS.dat" in report_of([earlier])[0][0].missing


def test_a_log_of_another_run_is_not_used(earlier):
    first, second, *_others = sorted(earlier.glob("runs/*-stat/leader.log"))
    shutil.copy(second, first)
    assert [row.run for row in report_of([earlier])[0] if row.missing] == [first.parent.name]


def test_other_prices_keep_the_previous_numbers(earlier):
    before = cells(earlier)
    draw_report([earlier], earlier, PRICES | {"eks_cluster": 7, "instances": {"m5.large": 9}}).write()
    draw_report([earlier], earlier).write()
    assert cells(earlier / "earlier/1") == before != cells(earlier)
    assert not (earlier / "earlier/2").exists()


def test_nothing_is_drawn_without_scipy(earlier, monkeypatch):
    monkeypatch.setitem(sys.modules, "scipy", None)
    with pytest.raises(ExperimentError, match=r"scipy.*requirements\.in"):
        draw_report([earlier], earlier)


def test_results_that_git_has_converted_are_the_same(originals, earlier):
    converted = shutil.copytree(originals[0], earlier.parent / "converted/one")
    for directory in (earlier, converted):
        for file, content in files(directory).items():
            file.write_bytes(content.replace(b"\n", b"\r\n"))
        draw_report([directory], directory).write()
        assert cells(directory) == cells(originals[0])
        assert not (directory / "earlier").exists()


def test_read_only_results_are_drawn_elsewhere(originals, earlier, tmp_path, monkeypatch):
    def read_only(_file, _content):  # root ignores a directory's mode
        raise OSError(30, "Read-only file system")

    monkeypatch.setattr(results, "write_result", read_only)
    notice = draw_report([earlier], tmp_path / "output").write()
    assert "8 of 8 summaries" in notice
    assert cells(tmp_path / "output") == cells(originals[0])


def test_a_run_is_reduced_once_and_its_progress_line_reads_no_raw_file(earlier, monkeypatch):
    arguments, before = {"folder": str(earlier)}, files(earlier)
    assert (run(_experiment_summaries, arguments, check=True)["changed"], files(earlier)) == (True, before)
    assert run(_experiment_summaries, arguments)["changed"]
    for reader in ("read_samples", "measured_trials", "load_of_run", "has_workload_end"):
        monkeypatch.delattr(summary, reader)
    assert not run(_experiment_summaries, arguments)["changed"]
    definition = read_definition(earlier)
    line, _left = progress(definition, results.read_results(earlier), next(all_measurements(definition)), "", NO_VMS)
    assert "operations/s, valid" in line


def test_the_role_writes_the_summary_when_a_run_has_ended(earlier, tmp_path):
    facts = {"__experiment_size_history": [[0, NO_VMS]], "__experiment_prices": {}, "__experiment_folder": str(earlier)}
    facts["__experiment_run"] = next(all_measurements(read_definition(earlier)))
    tasks = [{"ansible.builtin.set_fact": facts}, {"import_tasks": str(ROOT / "roles/experiment/tasks/progress.yml")}]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "tasks": tasks}]), encoding="utf-8")
    code, output = play(tmp_path / "play.yml", write_inventory(tmp_path, {}))
    assert (code, len(list(earlier.glob("runs/*/summary.json")))) == (0, 8), output


def test_the_example_names_its_missing_logs_and_gets_no_summaries(monkeypatch):
    without_figures(monkeypatch)
    report = draw_report([EXAMPLE], Path("/nonexistent"))
    rows = table_rows(report.files[Path("/nonexistent/results.csv")])
    assert ({row["missing"] for row in rows}, report.summaries) == ({"leader.log is missing"}, {})


def test_the_table_names_its_upper_bounds(originals):
    assert column(originals[0], "upper_bounds")[2:5] == ["use_usd_per_million_ops cache_hit_rate"] * 2 + [""]


@pytest.mark.parametrize(
    ("change", "names"),
    [
        (('"cluster": "lambdafs"', '"cluster": "other"'), ("lambdafs", "other")),
        (('"us-east-1"', '"eu-west-1"'), ("us-east-1", "eu-west-1")),
        (('_vcpus": 2', '_vcpus": 64'), ("driver r5.large with 2 vCPUs", "driver r5.large with 64 vCPUs")),
    ],
)
def test_runs_of_two_testbeds_are_separate_series_with_their_own_baselines(tmp_path, change, names):
    directory = store_experiment(tmp_path / "one", "clients: 1\nrepetitions: 2\noperations: stat")
    for first in sorted(directory.glob("runs/*")):
        file = shutil.copytree(first, first.with_name(first.name.replace("2027", "2028"))) / "manifest.json"
        file.write_text(file.read_text(encoding="utf-8").replace(*change), encoding="utf-8")
    found = [(line["series"], line["baseline"], line["runs"]) for line in table(report_of([directory])[0])]
    assert found == [(f"λFS, {name}", f"HopsFS, {name}", "2") for name in names]
