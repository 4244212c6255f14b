"""The table of ratios: which runs are compared, the intervals, and what it says where it has none."""

from __future__ import annotations

import csv
import io
import math
import random
from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.paper import LATENCY, THROUGHPUT
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratios import ratio_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import Row, report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.setup import INVOKER_VCPUS, THREADS, Setup

from tests.unit.plugins.module_utils.experiment.test_paper import included
from tests.unit.plugins.module_utils.experiment.test_report import earlier, measured

ROW = Row("one", "lambdafs", "reads_v2", 1, 4, 8, 1, 1, 1.0, None, None, None, None, None, None, "run", build="a")


def runs(*throughputs, **columns):
    return [replace(ROW, throughput_ops_per_s=throughput, **columns) for throughput in throughputs]


def seeded(*throughputs):
    return [replace(row, seed=str(number)) for number, row in enumerate(runs(*throughputs))]


def table(rows, metric=THROUGHPUT):
    return [line for line in csv.DictReader(io.StringIO(ratio_tables(rows)["csv"])) if line["metric"] == metric]


def test_the_interval_is_that_of_a_table_of_students_t():
    # The logarithms to base 2 have a variance of 1 on each side; t is 2.776 for 4 degrees of freedom
    found = ratio_of(runs(400, 800, 1600), runs(100, 200, 400), THROUGHPUT)
    margin = 2.776 * math.sqrt(2 / 3)
    assert (found.value, *found.interval) == pytest.approx((4, 2 ** (2 - margin), 2 ** (2 + margin)), rel=1e-3)


def test_about_95_percent_of_the_intervals_include_the_true_ratio():
    normal = random.Random(1).gauss  # noqa: S311
    samples = (([normal(300, 20) for _ in range(3)], [normal(100, 10) for _ in range(3)]) for _ in range(300))
    intervals = [ratio_of(runs(*ours), runs(*theirs), THROUGHPUT).interval for ours, theirs in samples]
    assert 0.92 < sum(low <= 3 <= high for low, high in intervals) / len(intervals) < 0.99


def test_runs_with_the_same_bursts_are_paired():
    found = ratio_of(seeded(120, 610, 2380), seeded(100, 500, 2000, 90_000), THROUGHPUT)
    assert found.runs == (3, 3)
    assert 1.1 < found.interval[0] < found.value < found.interval[1] < 1.3
    assert ratio_of(runs(120, 610, 2380, seed="0"), runs(100, 500, 2000, seed="0"), THROUGHPUT).interval[0] < 1


@pytest.mark.parametrize(
    ("ours", "note", "advice"), [((200,), "one run", "set repetitions"), ((200, 200), "no variation", "same ratio")]
)
def test_a_ratio_without_an_interval_says_why(ours, note, advice):
    rows = runs(*ours) + runs(100, 100, 100, system="hopsfs")
    (line,) = table(rows)
    assert (line["ratio"], line["ci_low"], line["ci_high"], line["note"]) == ("2", "", "", note)
    assert advice in ratio_tables(rows)["txt"]


def test_the_table_names_the_saturated_tier_and_runs_that_measured_only_the_clients():
    idle = {f"cpu_{tier}_percent": 20 for tier in ("clients", "namenodes", "ndb", "zookeeper")}
    ours, theirs = runs(200, **idle | {"cpu_clients_percent": 97}), runs(100, system="hopsfs", **idle)
    assert [(line["saturated"], line["baseline_saturated"]) for line in table(ours + theirs)] == [("clients", "none")]
    text = " ".join(ratio_tables(ours + theirs)["txt"].split())
    assert "clients / none" in text
    assert "In 1 of 2 runs only the clients'" in text
    unknown = runs(200, cpu_ndb_percent=20) + runs(100, system="hopsfs")
    assert [(line["saturated"], line["baseline_saturated"]) for line in table(unknown)] == [("", "")]
    assert "aturated" not in ratio_tables(unknown)["txt"]


def test_a_tier_without_samples_in_one_run_allows_no_verdict():
    idle = {f"cpu_{tier}_percent": 20 for tier in ("clients", "ndb", "zookeeper")}
    rows = runs(200, cpu_namenodes_percent=20, **idle) + runs(200, **idle) + runs(100, system="hopsfs")
    assert table(rows)[0]["saturated"] == ""
    busy = runs(200, **idle | {"cpu_clients_percent": 97}) + runs(100, system="hopsfs")
    assert table(busy)[0]["saturated"] == "clients"
    assert "only the clients" not in ratio_tables(busy)["txt"]


@pytest.mark.parametrize("latency", [None, 0.0])
def test_a_missing_value_is_not_0(latency):
    (line,) = table(runs(2, 3, latency_mean_ms=latency) + runs(1, 2, system="hopsfs", latency_mean_ms=3), LATENCY)
    assert (line["ratio"], line["runs"], line["note"]) == ("", "0", "not measured")


def test_builds_are_compared_with_the_baseline_build_and_the_baseline_system():
    rows = runs(300, build="b", build_label="modified") + runs(200, build_label="baseline") + runs(100, system="hopsfs")
    rows = [replace(row, setup=Setup({THREADS: 16})) for row in rows]
    assert [(line["series"], line["baseline"], line["ratio"], line["paper_ratio"]) for line in table(rows)] == [
        ("λFS, modified", "HopsFS", "3", "21.3"),
        ("λFS, modified", "λFS, baseline", "1.5", ""),
        ("λFS, baseline", "HopsFS", "2", "21.3"),
    ]


def test_a_point_that_the_baseline_lacks_gets_no_other_baseline():
    def build(label, *clients, **columns):
        return [row for count in clients for row in runs(1, clients=count, build=label, build_label=label, **columns)]

    rows = build("b", 1, 2, run="2") + build("c", 1, 2, run="3") + build("a", 2, run="1")
    rows += build("", 2, system="hopsfs") + build("", 1, system="hopsfs_cache")
    found = {(line["series"], line["baseline"], line["axis_value"]) for line in table(rows)}
    assert found == {
        *((f"λFS, {label}", "HopsFS", "2") for label in "abc"),
        *((f"λFS, {label}", "λFS, a", "2") for label in "bc"),
    }


def test_runs_under_different_loads_are_not_compared(tmp_path):
    text = "clients: 1\noperations: stat\nrepetitions: 1\n"
    few = measured(tmp_path / "few", text + "systems: lambdafs\nsettings: {threads: 1}")
    many, same = (measured(tmp_path / name, text + "systems: hopsfs") for name in ("many", "same"))
    assert [line["series"] for line in table(report_of([few, many, same])[0])] == ["HopsFS, same, unknown build"]
    assert ratio_tables(report_of([few, many])[0])["txt"].startswith("No ratios")


def test_the_papers_ratios_come_with_the_difference_in_scale(tmp_path):
    rows, _ = report_of([included(tmp_path, "mixed-paper")])
    rows = [replace(row, latency_mean_ms=1) for row in rows]
    assert [line["paper_ratio"] for line in table(rows) + table(rows, LATENCY)] == ["1.20", "1.20", "0.0964", "0.316"]
    assert "vCPUs for HopsFS's NameNodes: 4 (512)" in table(rows)[0]["paper_differences"]
    assert "GB of a λFS NameNode 12 6" in " ".join(ratio_tables(rows)["txt"].split())


def test_a_single_series_is_compared_with_its_lowest_value(tmp_path):
    rows, _ = report_of([included(tmp_path, "autoscaling-paper")])
    reads = [replace(row, namenodes=20) for row in rows if row.operation == "reads_v2"]
    assert {line["paper_ratio"] for line in table(reads)} == {""}
    reads = [replace(row, setup=Setup(scale={INVOKER_VCPUS: 512})) for row in reads]
    assert [(line["axis_value"], line["baseline_axis_value"], line["paper_ratio"]) for line in table(reads)] == [
        ("2", "1", "3.53 to 3.80")
    ]


def test_fakes_are_named_in_both_formats():
    tables = ratio_tables(runs(2, caveat="a fake") + runs(1, system="hopsfs"))
    assert all("Not representative of λFS or HopsFS: a fake" in text for text in tables.values())


def test_results_of_the_earliest_format_have_ratios(tmp_path):
    earlier(tmp_path / "one")
    assert [line["baseline"] for line in table(report_of([tmp_path / "one"])[0])] == ["HopsFS+Cache, unknown build"]
