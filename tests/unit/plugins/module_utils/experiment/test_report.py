"""Table, manifest and figure of experiments, from the directories that runs write."""

from __future__ import annotations

import csv
import io
import json
import shlex
from dataclasses import replace
from itertools import pairwise
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import figure as experiment_figure
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError, read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tables import table_of

from tests.repository import ROOT
from tests.unit.plugins.module_utils.benchmark.test_logs import trial

LOG = """\
throughput (ops/sec), cache hits, cache misses, cache hit rate, avg tcp latency, avg http latency, avg combined latency
{throughput} 0 0 0 2 0 2 1

"""
VM = {"count": 2, "instance_types": ["m5.large"], "images": []}
DEPLOYMENT = {"namenode_size": {"millicpus": 5000, "memory_mb": 12000}}
VM_PRICE = round(2 * 0.03827 + 8.192 * 0.00512, 6)
PRICES = {"instances": {"m5.large": 0.5}, "eks_cluster": 0.1}


def measured(folder: Path, text: str, **outcome: Any) -> Path:
    """An experiment of which each run has a result: 100 operations a second for each client and the driver."""
    definition = {**read_experiment(text.encode(), f"{folder.name}.yml"), "deployment": DEPLOYMENT}
    folder.mkdir(parents=True)
    (folder / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    for number, run in enumerate(all_measurements(definition)):
        own = folder / "runs" / f"run-{number:03}"
        own.mkdir(parents=True)
        throughput = 100 * (run["labels"]["clients"] + 1)
        manifest = {
            "labels": run["labels"],
            "region": "us-east-1",
            "tiers": {"zookeeper": VM, "ndb_mgmd": VM, "client_lambdafs": VM, "namenode_hopsfs": VM},
            "node_groups": {"core": {"count": 1, "instance_type": "m5.large"}},
            "outcome": {"phase": "ended", "problems": [], **outcome},
        }
        (own / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
        (own / "leader.log").write_text(LOG.format(throughput=throughput), encoding="utf-8")
    return folder


TEXT = "clients: [0, 1]\nrepetitions: 2\noperations: [write, stat]\nsettings: {threads: 4}\n"
LATENCY = {"count": 100, "mean": 3.0, "p50": 3.034, "p95": 5.414, "p99": 9.0}


def test_the_table_has_a_row_for_each_run(tmp_path: Path) -> None:
    rows, manifest = report_of([measured(tmp_path / "one", TEXT, latency_ms=LATENCY)], PRICES)
    table = list(csv.DictReader(io.StringIO(table_of(rows))))
    assert len(table) == 16
    first = table[0]
    assert (first["experiment"], first["system"], first["operation"], first["clients"]) == (
        "one",
        "lambdafs",
        "write",
        "0",
    )
    assert (first["threads"], first["throughput_ops_per_s"], first["latency_mean_ms"]) == ("4", "100.0", "40.0")
    # ZooKeeper, the manager, a node and the control plane; the clients are the load
    assert float(first["servers_usd_per_hour"]) == 2.6
    assert float(first["usd_per_million_ops"]) == pytest.approx(2.6 / 360_000 * 1e6, abs=1e-5)
    assert {row["servers_usd_per_hour"] for row in table if row["system"] == "hopsfs"} == {"2.0"}
    assert manifest["experiments"][0]["runs_with_result"] == 16
    assert manifest["experiments"][0]["definition"]["operations"]["write"]["threads"] == 4


def test_a_failed_run_is_reported_and_excluded_from_the_mean(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", TEXT)
    file = directory / "runs" / "run-001" / "manifest.json"
    failed = json.loads(file.read_text(encoding="utf-8"))
    failed["outcome"]["problems"] = ["Lost connection to follower"]
    file.write_text(json.dumps(failed), encoding="utf-8")
    rows, manifest = report_of([directory], PRICES)
    assert len(rows) == 15
    assert "run-001" not in {row.run for row in rows}
    assert manifest["experiments"][0]["runs_that_failed"] == ["run-001"]
    assert manifest["experiments"][0]["runs_without_result"] == 1


def test_a_directory_without_results_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(ExperimentError, match=r"experiment\.json cannot be read \(No such file"):
        report_of([tmp_path])
    directory = measured(tmp_path / "one", TEXT)
    for file in directory.glob("runs/*/manifest.json"):
        file.unlink()
    with pytest.raises(ExperimentError, match="has no run with a result, expected some"):
        report_of([directory])


@pytest.mark.parametrize(
    ("start", "expected"),
    [('{"name": "two",\n', "repeats the key 'name' in lines 1 and 2"), ('{"name": "two"\n', "is not JSON.*line 2")],
)
def test_a_mistake_in_an_edited_definition_is_named_with_its_line(tmp_path: Path, start: str, expected: str) -> None:
    file = measured(tmp_path / "one", TEXT) / "experiment.json"
    file.write_text(start + file.read_text(encoding="utf-8")[1:], encoding="utf-8-sig")
    with pytest.raises(ExperimentError, match=expected):
        report_of([file.parent])


def drawn(images: dict[str, bytes]) -> set[str]:
    """The lines that a figure has, by system and column."""
    ids = {element.get("id", "") for element in ElementTree.fromstring(images["svg"]).iter()}  # noqa: S314
    return {name for name in ids if name.startswith(("lambdafs-", "hopsfs-"))}


@pytest.mark.slow
def test_the_figure_has_both_systems_and_is_the_same_for_the_same_results(tmp_path: Path) -> None:
    rows, _ = report_of([measured(tmp_path / "one", TEXT, latency_ms=LATENCY, live_namenodes=[4])], PRICES)
    images = experiment_figure.images_of(rows)
    columns = ("throughput_ops_per_s", "latency_mean_ms", "latency_p50_ms", "latency_p99_ms", "usd_per_million_ops")
    assert drawn(images) == {f"{system}-{column}" for system in ("lambdafs", "hopsfs") for column in columns}
    assert images["png"].startswith(b"\x89PNG")
    assert experiment_figure.images_of(rows) == images


@pytest.mark.slow
def test_several_experiments_share_a_figure(tmp_path: Path) -> None:
    one = measured(tmp_path / "one", TEXT)
    other = measured(tmp_path / "a-$b$", "operations: write\nclients: 5\nsystems: hopsfs\nname: other\n")
    rows, _ = report_of([one, other])
    assert {row.experiment for row in rows} == {"one", "other"}
    found = drawn(experiment_figure.images_of(rows))
    assert {"lambdafs-latency_mean_ms", "hopsfs-latency_mean_ms"} <= found


def test_a_series_is_plotted_by_namenode_deployments_or_else_by_clients(tmp_path: Path) -> None:
    text = "operations: write\nsystems: lambdafs\n"
    several = measured(tmp_path / "deployments", text + "clients: 2\nnamenode_deployments: [1, 2, 4]\n")
    rows, _ = report_of([several])
    assert {row.namenodes for row in rows} == {1, 2, 4}
    assert "NameNode deployments" in texts(experiment_figure.figure_of(rows))
    with pytest.raises(ExperimentError, match="other has several numbers of clients and deployments of NameNode"):
        report_of([several, measured(tmp_path / "other", text + "clients: [1, 2]\n")])


@pytest.mark.parametrize(
    "text",
    [
        "operations: [write, random_workload, reads_v2, stat, list_dirs]",
        "operations: write\naxis: {cache_entries: [100000, 110000, 200000, 900000]}",
    ],
)
def test_labels_do_not_overlap(tmp_path: Path, text: str) -> None:
    rows, _ = report_of([measured(tmp_path / "one", f"systems: lambdafs\nclients: 0\nrepetitions: 1\n{text}")])
    figure = experiment_figure.figure_of(rows)
    figure.draw_without_rendering()
    for axes in figure.axes:
        boxes = [label.get_window_extent() for label in axes.get_xticklabels()]
        assert len(boxes) >= 3
        assert all(left.x1 < right.x0 for left, right in pairwise(boxes))


@pytest.mark.parametrize("values", [[2**power for power in range(11)], [10**6 + 10**5 * step for step in range(11)]])
def test_an_axis_of_many_values_has_plain_numbers(tmp_path: Path, values: list[int]) -> None:
    text = f"systems: lambdafs\n{ONE_RUN}axis: {{cache_entries: {values}}}"
    with experiment_figure.own_style():
        figure = experiment_figure.figure_of(report_of([measured(tmp_path / "one", text)])[0])
        labels = [label.get_text() for label in figure.axes[0].get_xticklabels()]
    assert sum(values[0] <= float(label) <= values[-1] for label in labels) >= 3


@pytest.mark.slow
def test_each_panel_with_data_is_a_pdf_of_one_column_without_a_caption(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", TEXT)
    change_manifests(directory, tiers={}, node_groups={}, caveat="a fake")  # as on own machines: no prices
    rows, _ = report_of([directory])
    files = experiment_figure.files_of(rows)
    panels = {name: content for name, content in files.items() if name.endswith(".pdf")}
    assert list(panels) == [
        f"panels/{one}-{kind}.pdf" for one in ("write", "stat") for kind in ("throughput", "latency")
    ]
    assert [len(axes.containers) for axes in experiment_figure.figure_of(rows).axes] == [2] * 4
    for content in panels.values():
        assert b"/MediaBox [ 0 0 237.6 " in content
        assert b"/FontFile2" in content
        assert b"/Type3" not in content
    assert files["figure-caption.txt"].decode().splitlines()[:2] == [
        "Not representative of λFS or HopsFS: a fake",
        (
            "one: means of up to 2 runs, with minimum and maximum. Load: 4 to 8 client threads on 1 to 2 VMs, 3,072"
            " operations per thread and trial."
        ),
    ]
    assert experiment_figure.files_of(rows) == files


def texts(figure: Any) -> str:
    return " ".join(text.get_text() for text in figure.findobj(lambda artist: hasattr(artist, "get_text")))


def test_missing_matplotlib_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    assert experiment_figure.figure_problem() == ""
    monkeypatch.setattr(experiment_figure, "HAS_MATPLOTLIB", False)
    assert experiment_figure.images_of([]) == {}
    assert shlex.split(experiment_figure.figure_problem())[-1] == str(ROOT / "requirements-figures.txt")


ONE_RUN = "clients: 0\nrepetitions: 1\noperations: write\n"


def change_manifests(folder: Path, **changes: Any) -> None:
    for file in folder.glob("runs/*/manifest.json"):
        file.write_text(json.dumps(json.loads(file.read_text(encoding="utf-8")) | changes), encoding="utf-8")


def test_failures_are_a_column_and_a_stored_run_with_too_many_is_excluded_from_the_mean(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", TEXT)
    (directory / "runs/run-000/follower-i-1.log").write_text(trial(0, 65536), encoding="utf-8")
    (directory / "runs/run-001/follower-i-1.log").write_text(trial(999, 1), encoding="utf-8")
    rows, manifest = report_of([directory])
    assert (rows[0].run, rows[0].successful_ops, rows[0].failed_ops, rows[1].failed_ops) == ("run-001", 999, 1, None)
    assert manifest["experiments"][0]["problems"]["run-000"][0].startswith("65536 of 65536 operations failed")


def test_the_warm_up_trial_is_excluded_from_the_mean(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", ONE_RUN + "systems: lambdafs")
    change_manifests(directory, plan={"warmup_trials": 1})
    log = "".join(LOG.format(throughput=throughput) for throughput in (1, 500, 700))
    (directory / "runs/run-000/leader.log").write_text(log, encoding="utf-8")
    (row,), _ = report_of([directory])
    assert (row.throughput_ops_per_s, row.trials, row.warmup_trials) == (600, 2, 1)


@pytest.mark.parametrize(("requests", "busy"), [(500, 1.5), (50_000, 4)])
def test_namenodes_are_billed_per_lifetime_and_per_use(tmp_path: Path, requests: int, busy: float) -> None:
    latency = LATENCY | {"count": requests}
    directory = measured(tmp_path / "one", ONE_RUN, latency_ms=latency, live_namenodes=[3, None, 5])
    (lambdafs, hopsfs), _ = report_of([directory], PRICES)
    one = (5 * 0.03827 + 12 * 0.00512) / 0.36  # 100 operations a second are 0.36 million an hour
    assert lambdafs.live_namenodes == 4
    assert lambdafs.lifetime_usd_per_million_ops == pytest.approx(4 * one, abs=1e-5)
    assert lambdafs.use_usd_per_million_ops == pytest.approx(busy * one, abs=1e-5)
    assert hopsfs.lifetime_usd_per_million_ops == hopsfs.use_usd_per_million_ops == round(2 * VM_PRICE / 0.36, 6)


def test_costs_of_namenodes_that_were_not_counted_are_not_guessed(tmp_path: Path) -> None:
    (row, _hopsfs), _ = report_of([measured(tmp_path / "one", ONE_RUN, latency_ms=LATENCY)], PRICES)
    assert (row.lifetime_usd_per_million_ops, row.use_usd_per_million_ops) == (None, None)


def earlier(folder: Path, **manifest: Any) -> Path:
    """An experiment as it was stored before `hopsfs_cache` existed."""
    measured(folder, ONE_RUN)
    definition = json.loads((folder / "experiment.json").read_text(encoding="utf-8"))
    del definition["format"]
    (folder / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    change_manifests(folder, **manifest)
    return folder


@pytest.mark.parametrize(
    ("properties", "system", "name"),
    [({}, "hopsfs_cache", "HopsFS+Cache"), ({"hdfs_site": {"metadatacache.enabled": False}}, "hopsfs", "HopsFS")],
)
def test_stored_results_of_hopsfs_get_the_label_of_what_was_measured(
    tmp_path: Path, properties: dict[str, Any], system: str, name: str
) -> None:
    rows, manifest = report_of([earlier(tmp_path / "one", settings={"driver_vm_properties": properties})])
    assert [row.system for row in rows] == ["lambdafs", system]
    assert manifest["experiments"][0]["runs_without_result"] == 0
    assert [text.get_text() for text in experiment_figure.figure_of(rows).legends[0].texts] == [
        "λFS, unknown build",
        f"{name}, unknown build",
    ]


def test_the_columns_of_load_are_empty_for_runs_that_did_not_record_them(tmp_path: Path) -> None:
    old, new = measured(tmp_path / "old", ONE_RUN), measured(tmp_path / "new", ONE_RUN, cold_starts=3, evictions=0)
    change_manifests(new, cpu_percent={"ndb": 0}, cpu_sampled_seconds={}, experiment={"namenode_concurrency": 22})
    lines = [
        line for line in csv.DictReader(io.StringIO(table_of(report_of([old, new])[0]))) if line["system"] == "lambdafs"
    ]
    columns = ("cold_starts", "evictions", "cpu_ndb_percent", "cpu_clients_percent", "namenode_concurrency")
    assert [[line[column] for column in columns] for line in lines] == [[""] * 5, ["3", "0", "0", "", "22"]]


def test_two_directories_of_one_experiment_are_not_averaged(tmp_path: Path) -> None:
    old = earlier(tmp_path / "one").rename(tmp_path / "one-earlier")
    rows, _ = report_of([measured(tmp_path / "one", ONE_RUN), old])
    assert [row.experiment for row in rows] == ["one", "one", "one-earlier", "one-earlier"]


def test_a_caveat_is_in_the_title_and_in_the_legend(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", ONE_RUN)
    assert "Not representative" not in texts(experiment_figure.figure_of(report_of([directory])[0]))
    change_manifests(directory, caveat="emulated lab")
    (legend,) = experiment_figure.figure_of(report_of([directory])[0]).legends
    assert legend.get_title().get_text() == "Not representative of λFS or HopsFS: emulated lab"
    assert [text.get_text() for text in legend.texts] == [
        f"{name}, unknown build (emulated lab)" for name in ("λFS", "HopsFS")
    ]
    assert legend.get_title().get_color() == "#B00020"


def test_a_caveat_of_real_systems_is_not_red_and_marks_only_the_series_that_differ(tmp_path: Path) -> None:
    directory = measured(tmp_path / "one", ONE_RUN)
    change_manifests(directory, caveat="shared hardware")
    first, second = report_of([directory])[0]
    (legend,) = experiment_figure.figure_of([first, second]).legends
    assert legend.get_title().get_text() == "Caveat: shared hardware"
    assert legend.get_title().get_color() == "black"
    assert ["shared" in text.get_text() for text in legend.texts] == [False, False]
    (legend,) = experiment_figure.figure_of([first, replace(second, caveat="")]).legends
    assert ["shared" in text.get_text() for text in legend.texts] == [True, False]
