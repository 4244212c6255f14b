"""What a reviewer finds in the figures and tables: percentiles, metrics, the load, and stable names and colors."""

from __future__ import annotations

import json
import shutil
from collections import Counter
from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import figure
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.captions import (
    load_text,
    percentile_notes,
    workload_name,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import table_rows
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.distributions import (
    distribution_images,
    distribution_table,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratios import P99
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.series_styles import series_styles
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tables import table_of

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_paper import included
from tests.unit.plugins.module_utils.experiment.test_ratios import runs, table
from tests.unit.plugins.module_utils.experiment.test_report import PRICES, drawn, measured

COMPARISON = ROOT / "docs/examples/cache"
ONE_RUN = "clients: 1\nrepetitions: 1\n"
# The logs of `measured` have 200 operations with one client VM
SAMPLES = {
    "latency_ms": {"count": 200, "mean": 2.5, "p50": 2.0, "p95": 2.0, "p99": 27.0},
    "latency_counts": {"2.0": 196, "27.0": 4},
    "live_namenodes": [4],
}


def rows_of(tmp_path, text, **outcome):
    return report_of([measured(tmp_path / "one", ONE_RUN + text, **outcome)], PRICES)[0]


def panel_names(rows):
    return [panel.name for line in figure._panels(rows) for panel in line.values()]


def labels(rows):
    return [axes.get_ylabel().partition("\n")[0] for axes in figure.figure_of(rows).axes]


def test_p99_has_a_ratio_and_absolute_values():
    rows = runs(200, 800, latency_p99_ms=9) + runs(100, 100, system="hopsfs", latency_p99_ms=36)
    (line,) = table(rows, P99)
    assert [line[name] for name in ("ratio", "value", "baseline_value")] == ["0.25", "9", "36"]
    text = " ".join(ratio_tables(rows)["txt"].split())
    assert "operations/s 2/2 400 100 4.00" in text
    assert "p99 latency (ms) 2/2 9.00 36.0 0.250" in text


def test_a_percentile_below_the_resolution_in_one_run_gives_no_ratio():
    rows = runs(1, latency_p99_ms=0) + runs(1, latency_p99_ms=1) + runs(1, system="hopsfs", latency_p99_ms=2)
    assert [line["ratio"] for line in table(rows, P99)] == [""]


def test_the_figure_has_percentiles_one_cost_and_each_metric(tmp_path):
    rows = [replace(row, metrics={"hits": 0}) for row in rows_of(tmp_path, "operations: stat", **SAMPLES)]
    assert labels(rows) == ["operations per second", "latency (ms)", "US$ per million operations", "hits"]
    kinds = ["throughput", "latency", "percentiles", "cost", "namenode-cost", "metric-hits"]
    assert panel_names(rows) == [("", kind) for kind in kinds]
    assert [line["hits"] for line in table_rows(table_of(rows).encode())] == ["0", "0"]


def test_biased_samples_give_neither_percentiles_nor_a_distribution(tmp_path):
    rows = rows_of(tmp_path, "operations: write", **SAMPLES)
    assert "latency (ms)" not in labels(rows)
    assert (distribution_table(rows), distribution_images(rows)) == ("", {})
    assert "no percentiles for λFS (write) and HopsFS (write)" in next(percentile_notes(rows))


def test_the_distribution_has_the_samples_of_0_ms_that_lambdafs_drops(tmp_path):
    samples = {"latency_ms": SAMPLES["latency_ms"] | {"count": 50}, "latency_counts": {"2.0": 50}}
    lambdafs, hopsfs = rows_of(tmp_path, "operations: stat", **samples)
    assert lambdafs.latency_counts == {0: 150, 2: 50}
    assert hopsfs.latency_counts == {}


def test_the_distributions_of_the_real_lambdafs_give_its_percentiles():
    rows = report_of([COMPARISON])[0]
    counts = {row.run: Counter() for row in rows}
    for line in table_rows(distribution_table(rows).encode()):
        counts[line["run"]][float(line["latency_ms"])] = int(line["count"])
    assert [sorted(counts[row.run].elements())[1979] for row in rows] == [row.latency_p99_ms for row in rows]


@pytest.mark.slow
def test_a_distribution_has_a_line_for_each_series_at_the_ends_of_a_long_axis(tmp_path):
    text = "operations: stat\naxis: {cache_entries: [1, 2, 3, 4, 5]}\n"
    images = distribution_images(rows_of(tmp_path, text, **SAMPLES))
    assert drawn({"svg": images["distribution.svg"]}) == {"lambdafs-stat-1", "lambdafs-stat-5", "hopsfs-stat-any"}
    assert "panels/stat-latency-distribution.pdf" in images


@pytest.mark.parametrize("axis", ["threads", "cache_entries", "namenode_deployments"])
def test_the_panels_have_their_names_from_the_first_run(tmp_path, axis):
    rows = rows_of(tmp_path, f"operations: stat\naxis: {{{axis}: [2, 4]}}", **SAMPLES)
    assert panel_names(rows[:1]) == panel_names(rows[-1:]) == panel_names(rows)
    assert list(figure.figure_of(rows[:1]).axes[0].lines[0].get_xdata()) == [2]


def test_a_system_has_its_color_beside_any_number_of_builds():
    hopsfs = runs(1, system="hopsfs")
    colors = []
    for count in (0, 1, 3, 20):
        styles = series_styles([*(row for build in range(count) for row in runs(1, build=str(build))), *hopsfs])
        assert len({look.color for look in styles.values()}) == count + 1
        colors.append(styles[hopsfs[0].series()])
    assert len(set(colors)) == 1


def test_the_baseline_has_the_color_of_its_system_also_if_its_first_run_failed():
    variant, baseline = runs(1, build="b", is_baseline=False) + runs(1, is_baseline=True)
    assert series_styles([variant, baseline])[baseline.series()] == series_styles([baseline])[baseline.series()]


def test_the_caption_states_the_load(tmp_path):
    rows = rows_of(tmp_path, "operations: [stat, reads_v2]\naxis: {threads: [2, 8]}\nsettings: {operations: 1024}")
    expected = "Load: 4 to 16 client threads on 2 VMs, 1,024 operations per thread and trial."
    assert load_text(rows) == expected
    assert expected in figure.caption_text(rows, "").decode()


def test_only_the_papers_mix_is_called_spotify(tmp_path):
    assert workload_name(report_of([included(tmp_path, "mixed-trial")])[0]) == "Spotify workload"
    rows = rows_of(tmp_path, "operations: random_workload")
    assert workload_name(rows) == "mixed workload"
    assert "2% writes" in load_text(rows)


def test_the_factors_are_filled_for_a_system_that_the_axis_does_not_affect(tmp_path):
    lines = table_rows(table_of(rows_of(tmp_path, "operations: stat\naxis: {cache_entries: [2, 4]}")).encode())
    assert [(line["series"].partition(",")[0], line["variant"], line["point"]) for line in lines] == [
        ("λFS", "unknown", "2"),
        ("λFS", "unknown", "4"),
        ("HopsFS", "unknown", "any"),
    ]


def test_the_manual_lists_every_column():
    manual = (ROOT / "docs/results.md").read_text(encoding="utf-8")
    rows = report_of([COMPARISON])[0]
    headers = (text.partition("\n")[0] for text in (table_of(rows), ratio_tables(rows)["csv"]))
    assert [name for header in headers for name in header.split(",") if f"`{name}`" not in manual] == []


def test_a_repeat_has_its_own_baseline_and_the_ratios_of_the_original(tmp_path):
    repeat = shutil.copytree(COMPARISON, tmp_path / "again", ignore=shutil.ignore_patterns("*T11*"))
    definition = json.loads((repeat / "experiment.json").read_text(encoding="utf-8"))
    assert definition["name"] == "cache"
    original, alone = ({line["series"]: line for line in table(report_of([one])[0])} for one in (COMPARISON, repeat))
    rows = report_of([COMPARISON, repeat])[0]
    (line,) = (line for line in table(rows) if line["series"] == "λFS, again, no-cache")
    assert line["baseline"] == "λFS, again, baseline"
    assert line["ratio"] == alone["λFS, no-cache"]["ratio"] != line["original_ratio"]
    assert line["original_ratio"] == original["λFS, no-cache"]["ratio"]
    assert ratio_tables(rows)["txt"].count("0.453") == 2
