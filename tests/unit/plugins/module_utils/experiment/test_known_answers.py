"""Stored results whose right numbers are known, from the utility's output to the table of ratios."""

from __future__ import annotations

import json
import shutil
from unittest.mock import patch

import pytest
from ansible_collections.lambdafs.cluster.plugins.action import experiment_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import figure
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.captions import condition_notes
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import SEED
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.paper import LATENCY
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements, plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results

from tests.unit.plugins.action.test_experiment import run as run_action
from tests.unit.plugins.module_utils.experiment.test_conditions import included as included_definition
from tests.unit.plugins.module_utils.experiment.test_paper import included
from tests.unit.plugins.module_utils.experiment.test_ratios import table
from tests.unit.plugins.module_utils.experiment.test_report import PRICES, measured

HEADING = "throughput (ops/sec), cache hits"
# 2 VMs of 3 threads
READS = "clients: 1\noperations: reads_v2\nsettings: {threads: 3}\n"
ONCE = f"{READS}repetitions: 1\n"
CONCURRENCY = "eks_openwhisk_namenode_concurrency"


def store(run, trials=((1000, 1),), outcome=None, **manifest):
    """Rewrite a run as release 0.6.0 stored it. A trial is its operations and its seconds."""
    stored = json.loads((run / "manifest.json").read_text(encoding="utf-8")) | manifest
    stored["labels"].pop("tuning", None)
    stored["outcome"] |= outcome or {}
    (run / "manifest.json").write_text(json.dumps(stored), encoding="utf-8")
    rows = "".join(f"{count / seconds:.4f} 0 0 0 1 0 1 {seconds}\n" for count, seconds in trials)
    (run / "leader.log").write_text(f"{HEADING}\n{rows}", encoding="utf-8")


def runs_of(folder):
    return sorted((folder / "runs").iterdir())


def rows_of(folder):
    return report_of([folder], PRICES)[0]


def printed(folder):
    with patch.object(figure, "HAS_MATPLOTLIB", new=False):  # the figures take seconds
        ratios = run_action(experiment_report, {"folders": [str(folder)], "path": str(folder)}, check=True)["ratios"]
    return " ".join(ratios.split())


def samples(count, mean):
    return {"latency_ms": {"count": count, "mean": mean, "p50": 1.0, "p95": 2.0, "p99": 3.0}}


def test_a_stall_counts_with_its_whole_duration(tmp_path):
    lambdafs, hopsfs = runs_of(measured(tmp_path / "one", ONCE))
    store(lambdafs, [(1000, 1), (1000, 11), (1000, 1)])
    store(hopsfs, [(1000, 2)] * 3)
    rows = rows_of(tmp_path / "one")
    assert float(table(rows)[0]["ratio"]) == pytest.approx(6 / 13, rel=1e-4)
    assert rows[0].usd_per_million_ops == pytest.approx(2.6 * 13 / 3600 / 3000 * 1e6, rel=1e-4)


def test_trials_whose_durations_were_not_stored_had_equal_numbers_of_operations(tmp_path):
    (run,) = runs_of(measured(tmp_path / "one", f"{ONCE}systems: lambdafs", throughput=[1000, 100, 1000]))
    (run / "leader.log").unlink()
    assert rows_of(tmp_path / "one")[0].throughput_ops_per_s == 250


@pytest.mark.parametrize(("seconds", "ratio"), [(3, 0.5), (6, 1)])
def test_latency_does_not_depend_on_the_samples_that_a_client_drops(tmp_path, seconds, ratio):
    lambdafs, hopsfs = runs_of(measured(tmp_path / "one", ONCE))
    store(lambdafs, [(60_000, seconds)], samples(6000 * seconds, 1.0))
    store(hopsfs, [(60_000, 6)], samples(60_000, 0.6))
    rows = rows_of(tmp_path / "one")
    assert [row.latency_mean_ms for row in rows] == [seconds / 10, 0.6]
    assert float(table(rows, LATENCY)[0]["ratio"]) == ratio
    assert [row.latency_p50_ms for row in rows] == [None, 1]


def test_a_driver_that_generates_no_load_has_no_threads(tmp_path):
    (run,) = runs_of(measured(tmp_path / "one", f"{ONCE}systems: lambdafs"))
    store(run, config={"commanderExecutesToo": False})
    assert rows_of(tmp_path / "one")[0].latency_mean_ms == 3


def test_the_percentiles_of_lambdafs_include_its_requests_of_0_ms(tmp_path):
    lambdafs, hopsfs = runs_of(measured(tmp_path / "one", ONCE))
    store(lambdafs, outcome=samples(300, 1.4) | {"latency_counts": {"1.0": 280, "7.0": 20}})
    # Twice as many samples as operations: those of the warm-up are among them
    store(hopsfs, outcome=samples(2000, 5) | {"latency_counts": {"5.0": 2000}})
    found = [(row.latency_p50_ms, row.latency_p95_ms, row.latency_p99_ms) for row in rows_of(tmp_path / "one")]
    assert found == [(0, 1, 7), (None, None, None)]


def test_the_latency_of_the_spotify_workload_is_that_of_whole_operations(tmp_path):
    folder = measured(tmp_path / "one", "clients: 1\nrepetitions: 1\noperations: random_workload", **samples(3, 2))
    files = (
        {"getFileInfo": [0, 0, 1], "create": [2], "complete": [3]},
        {"STAT FILE": [0, 0, 1], "CREATE FILE": [5]},
    )
    for run, own in zip(runs_of(folder), files, strict=True):
        (data := run / "random_workload_data/id").mkdir(parents=True)
        for name, latencies in own.items():
            (data / f"{name}.txt").write_text("".join(f"17,{one}\n" for one in latencies), encoding="ascii")
    assert [row.latency_mean_ms for row in rows_of(folder)] == [1.5, 1.5]


def java_doubles(seed):
    """The values of java.util.Random.nextDouble, by its specification."""
    state = seed ^ 0x5DEECE66D
    while True:
        bits = []
        for width in (26, 27):
            state = (state * 0x5DEECE66D + 11) % 2**48
            bits.append(state >> (48 - width))
        yield ((bits[0] << 27) + bits[1]) / 2**53


@pytest.mark.parametrize("name", ["mixed-paper", "faults-paper"])
def test_an_experiment_that_names_a_figure_has_its_bursts(name):
    for seed in {run["settings"]["workload_extra"][SEED] for run in all_measurements(included_definition(name))}:
        rates = [int(25_000 / double**0.5) for _interval, double in zip(range(20), java_doubles(seed), strict=False)]
        assert max(rates) == pytest.approx(163_996, abs=5)


def test_other_bursts_have_no_ratio_of_the_paper(tmp_path):
    folder = included(tmp_path, "mixed-paper")
    assert [line["paper_ratio"] for line in table(rows_of(folder))] == ["1.20", "1.20"]
    definition = read_definition(folder)
    definition["operations"]["random_workload"]["workload_extra"] = {}
    (folder / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    for run, planned in zip(runs_of(folder), all_measurements(definition), strict=True):
        store(run, labels=planned["labels"], workload={SEED: "2212294583"})
    assert [line["paper_ratio"] for line in table(rows_of(folder))] == ["", ""]


def test_the_papers_ratio_is_that_at_the_same_number_of_threads(tmp_path):
    def quoted(name):
        lines = table(rows_of(included(tmp_path, name)))
        return [line["paper_ratio"] for line in lines if line["operation"] == "reads_v2" and "λFS" in line["series"]]

    assert quoted("threads-paper") == ["23.9", "21.3", "18.9", "15.6", "17.5", "21.7", "26.0", "26.4"]
    assert quoted("operations-paper") == ["26.4"]
    assert quoted("operations-trial") == [""]


@pytest.mark.parametrize(
    ("system", "change", "name"),
    [
        ("lambdafs", {"experiment": {"namenode_concurrency": 50}}, f"{CONCURRENCY}=50"),
        ("lambdafs", {"settings": {"eks_openwhisk_pool_memory_mb": "1840000"}}, "pool_memory_mb=1840000"),
        ("hopsfs", {"settings": {"hopsfs_namenode_heap_mb": 512}}, "hopsfs_namenode_heap_mb=512"),
    ],
)
def test_runs_with_different_settings_are_separate_series(tmp_path, system, change, name):
    first, *others = runs_of(measured(tmp_path / "one", f"{READS}systems: {system}"))
    store(first, [(100, 1)], experiment={"namenode_concurrency": 4})
    for run in others:
        store(run, [(300, 1)], **{"experiment": {"namenode_concurrency": 4}, **change})
    (line,) = table(rows_of(tmp_path / "one"))
    assert (line["ratio"], line["runs"], line["baseline_runs"]) == ("3", "2", "1")
    assert name in line["series"]


def test_a_concurrency_that_follows_the_axis_does_not_split_its_series(tmp_path):
    folder = included(tmp_path, "vcpus-paper")
    for number, run in enumerate(runs_of(folder)):
        store(run, experiment={"namenode_concurrency": 10 + number})
    assert len({row.series() for row in rows_of(folder)}) == 1


@pytest.mark.parametrize(
    ("tuning", "left"),
    [
        ({CONCURRENCY: "22"}, []),
        ({CONCURRENCY: "4"}, ["lambdafs"]),
        ({CONCURRENCY: "22", "hopsfs_namenode_heap_mb": "512"}, ["hopsfs"]),
    ],
)
def test_a_changed_setting_repeats_the_runs_of_its_system(tmp_path, tuning, left):
    folder = measured(tmp_path / "one", ONCE)
    for run in runs_of(folder):
        store(run, experiment={"namenode_concurrency": 22}, settings={"eks_openwhisk_pool_memory_mb": "0"})
    assert report_of([folder])[1]["experiments"][0]["runs_without_result"] == 0
    definition = read_definition(folder)
    definition["deployment"]["tuning"] = tuning
    plan = plan_of(definition, read_results(folder))
    assert [system for system, part in plan["systems"].items() if part["sizes"]] == left


def test_the_table_counts_the_discarded_runs(tmp_path):
    folder = measured(tmp_path / "one", ONCE)
    for name, concurrency in (("again", None), ("before", 4)):
        copy = shutil.copytree(runs_of(folder)[-2], folder / "runs" / name)
        store(copy, outcome={"problems": ["thrashed"]}, experiment={"namenode_concurrency": concurrency})
    (line,) = table(rows_of(folder))
    assert (line["discarded"], line["baseline_discarded"]) == ("1", "0")
    assert "Discarded as invalid: 2 runs of λFS." in printed(folder)


@pytest.mark.parametrize(
    ("seconds", "clients", "expected"), [(0.5, 1, [None] * 3), (60, 1, [50, None, 90]), (60, 3, [None, None, 90])]
)
def test_stored_cpu_use_counts_only_for_long_trials_and_fully_sampled_tiers(tmp_path, seconds, clients, expected):
    (run,) = runs_of(
        measured(tmp_path / "one", f"clients: {clients}\nrepetitions: 1\noperations: stat\nsystems: lambdafs")
    )
    tiers = {"ndb_datanode": {"count": 4, "instance_types": []}}
    store(run, [(1000, seconds)], cpu_percent={"clients": 50, "namenodes": 96, "ndb": 90}, tiers=tiers)
    (row,) = rows_of(tmp_path / "one")
    assert [row.cpu_clients_percent, row.cpu_namenodes_percent, row.cpu_ndb_percent] == expected


@pytest.mark.parametrize(
    ("outcome", "peak", "verdict"),
    [
        ({"live_namenodes": [3, None, 4], "peak_namenodes": 4, "scaled_out": False}, "4", "False"),
        ({"live_namenodes": [3, 4], "peak_namenodes": 4, "scaled_out": True}, "4", "True"),
        ({"live_namenodes": [4, 6], "evictions": 0}, "6", "True"),
        ({"live_namenodes": [4, 4], "evictions": 0}, "4", ""),
    ],
)
def test_the_table_says_if_lambdafs_never_scaled_out(tmp_path, outcome, peak, verdict):
    folder = measured(tmp_path / "one", ONCE)
    store(runs_of(folder)[0], outcome=outcome | {"properties": {"serverless.deployments.max": "4"}})
    (line,) = table(rows_of(folder))
    assert (line["peak_namenodes"], line["scaled_out"]) == (peak, verdict)
    assert ("λFS never scaled out" in printed(folder)) == (verdict == "False")


def test_a_single_point_without_ratios_still_has_the_notes(tmp_path):
    folder = measured(tmp_path / "one", f"{ONCE}systems: lambdafs", peak_namenodes=4, scaled_out=False)
    assert "λFS never scaled out" in printed(folder)


def test_the_notes_have_the_vcpus_of_both_systems_and_shared_hosts(tmp_path):
    lambdafs, hopsfs = runs_of(measured(tmp_path / "one", ONCE))
    store(lambdafs, outcome={"live_namenodes": [4, 5]})
    own = {"namenode_hopsfs": {"count": 2, "instance_types": []}}
    store(hopsfs, tiers=own, namenode_vcpus=12, shared_hosts=[["namenodes", "ndb"]])
    notes = " ".join(condition_notes(rows_of(tmp_path / "one")))
    assert "vCPUs of all NameNodes at their peak: λFS 25, HopsFS 12." in notes
    assert "Tiers of HopsFS shared hosts: NameNodes with NDB." in notes


def test_the_baseline_measured_twice_is_compared_with_itself(tmp_path):
    folders = [measured(tmp_path / name, f"{READS}systems: lambdafs") for name in ("again", "compare")]
    for number, run in enumerate(runs_of(folders[1])):
        store(run, [(220 + number, 1)])
    rows = report_of(folders)[0]
    assert [round(float(line["ratio"]), 1) for line in table(rows)] == [1.1]
    assert "variation between starts" in " ".join(ratio_tables(rows)["txt"].split())
