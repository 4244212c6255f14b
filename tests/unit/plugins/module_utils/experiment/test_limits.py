"""Each point says what limited it, and a caption has only what its figure needs."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.axis import LIMIT, TOTAL_LIMIT
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload_figure import workload_images

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_ratios import runs, table
from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, change_manifests, measured
from tests.unit.plugins.module_utils.experiment.test_workload import read, workload

BUSY = {"cpu_clients_percent": 100, "cpu_namenodes_percent": 100, "cpu_ndb_percent": 100, "cpu_zookeeper_percent": 3}
# Of five registered deployments, three read, one takes the writes, and one is not in use
PROPERTIES = {"serverless.deployments.max": "4", "num.write-only.deployments": "1"}
LIMITS, PEAKS = [2, 2, 2, 6, 6], [2, 1, 2, 3]


@pytest.fixture
def stored(tmp_path, monkeypatch):
    """Returns the rows of an experiment behind the queue, whose NameNodes have 5 vCPUs."""
    monkeypatch.setitem(DEPLOYMENT, "scheduler", False)

    def rows(operations, systems="lambdafs", **outcome):
        text = f"systems: {systems}\nclients: 1\nrepetitions: 1\noperations: {operations}"
        outcome = {"properties": PROPERTIES, "peak_namenodes": 8, "deployment_peaks": PEAKS} | outcome
        directory = measured(tmp_path / "one", text, **outcome)
        change_manifests(directory, experiment={"namenode_limits": LIMITS})
        return report_of([directory])[0]

    return rows


def printed(rows):
    return " ".join(ratio_tables(rows)["txt"].split())


def caption(rows):
    return " ".join(figure_of(rows).get_supxlabel().split())


@pytest.mark.parametrize("file", sorted(ROOT.glob("roles/experiment/files/*.yml")), ids=lambda file: file.stem)
def test_no_included_experiment_writes_into_one_directory(file):
    operations = read_experiment(file.read_bytes(), file.name)["operations"]
    assert [name for name, settings in operations.items() if settings.get("spread") == "same"] == []


@pytest.mark.parametrize(
    ("operation", "expected"),
    [
        ("reads_v2", (3, 2, 5)),
        ("write", (1, 0, 3)),
        ("random_workload", (4, 2, 8)),
        ("{mkdir: {spread: different}}", (3, 2, 5)),
        ("{mkdir: {spread: different, threads: 2}}", (2, 2, 4)),
        ("{mkdir: {spread: same}}", (1, 1, 2)),
    ],
)
def test_only_the_deployments_that_an_operation_loads_are_counted(stored, operation, expected):
    (row,) = stored(operation)
    assert (row.loaded_deployments, row.deployments_at_limit, row.loaded_namenodes) == expected


def test_without_write_only_deployments_a_write_loads_all(stored):
    (row,) = stored("write", properties=PROPERTIES | {"num.write-only.deployments": "0"})
    assert (row.loaded_deployments, row.loaded_namenodes) == (4, 8)


def test_a_run_that_did_not_count_each_deployment_has_no_number(stored):
    rows = stored("{mkdir: {spread: same}}", deployment_peaks=None)
    assert rows[0].deployments_at_limit is None
    assert "at limit" not in printed(rows)
    assert "all NameNodes at their peak: λFS 40." in caption(rows)
    assert "mkdir had one parent directory, which one deployment" in caption(rows)


def test_the_scheduler_has_no_limit_for_a_deployment(stored, monkeypatch):
    monkeypatch.setitem(DEPLOYMENT, "scheduler", True)
    assert stored("reads_v2")[0].deployments_at_limit is None


def test_the_tables_and_the_caption_have_the_deployments_at_their_limit(stored):
    rows = stored("[reads_v2, write, stat]", "[lambdafs, hopsfs]")
    assert [(line["deployments_at_limit"], line["loaded_deployments"]) for line in table(rows)][:2] == [
        ("2", "3"),
        ("0", "1"),
    ]
    assert "2 of 3 / -" in printed(rows)
    assert "At their limit: deployments of λFS, unknown build (read, stat)." in caption(rows)
    assert "λFS 25 (read, stat) or 15 (write), HopsFS 4." in caption(rows)


def test_a_point_without_a_ratio_names_its_saturated_tiers():
    alone = runs(200, 300, **BUSY)
    assert "λFS read 1 2 250 - - clients+NameNodes+NDB" in printed(alone)
    compared = runs(1, operation="stat") + runs(1, operation="stat", system="hopsfs")
    assert "clients+NameNodes+NDB" in printed(alone + compared)
    assert "Without a ratio" not in printed(compared)


@pytest.mark.parametrize(("waited_percent", "is_limited"), [(49.9, False), (50.0, True), (None, False)])
def test_a_point_says_that_the_queue_limited_it(stored, waited_percent, is_limited):
    queue = {"requests": 900, "dropped": 7, "wait_mean_ms": 123.4, "waited_percent": waited_percent}
    (row,) = rows = stored("stat", queue=queue)
    assert (row.queue_requests, row.queue_dropped, row.queue_wait_mean_ms) == (900, 7, 123.4)
    found = ("123 ms" in printed(rows), *("queue or OpenWhisk" in text(rows) for text in (printed, caption)))
    assert found == (is_limited,) * 3


def test_the_caption_names_the_saturated_points():
    rows = [*runs(1, clients=1), *(row for count in (2, 4) for row in runs(1, clients=count, **BUSY))]
    rows += runs(1, clients=4, system="hopsfs", cpu_ndb_percent=90)
    assert "clients+NameNodes+NDB of λFS (read at 2 to 4); NDB of HopsFS (read)." in caption(rows)
    idle = dict.fromkeys(BUSY, 20)
    assert "aturated" not in caption(runs(1, **idle))
    assert "only the clients of λFS (read)" in caption(runs(1, **idle | {"cpu_clients_percent": 90}))


@pytest.mark.parametrize(
    ("columns", "could_scale_out"),
    [
        ({"namenode_limit": 1, "namenode_write_limit": 4}, False),
        ({"namenode_limit": 1, "namenode_write_limit": 4, "operation": "write"}, True),
        ({"namenode_limit": 2, "namenode_write_limit": 1}, True),
        ({"namenode_limit": 1, "scheduler": True}, True),
        ({"axis": TOTAL_LIMIT, "axis_value": 4, "scheduler": True}, False),
        ({}, True),
    ],
)
def test_only_a_run_that_could_scale_out_is_said_not_to(columns, could_scale_out):
    rows = runs(1, scaled_out=False, peak_namenodes=4, **columns)
    assert ("never scaled out" in caption(rows)) == could_scale_out
    assert ("no scale-out" in printed(rows)) == could_scale_out


def test_a_limit_of_1_is_stated_unless_the_axis_shows_it():
    one, two = (
        runs(1, namenode_limit=limit, scaled_out=limit > 1, axis=LIMIT, axis_value=limit)[0] for limit in (1, 2)
    )
    assert "scale" not in caption([one, two]) and "limited" not in caption([one, two])
    assert "did not scale out in 1 of 2 runs" in caption([one, two, replace(two, scaled_out=False)])
    assert "limited to one NameNode" in caption([replace(one, axis="", axis_value=None)])


def test_a_caption_explains_nothing_that_is_not_plotted():
    rows = runs(1, cache_hit_rate=0.9, namenode_concurrency=4) + runs(1, distribution="ZIPF")
    assert [text for text in ("results.csv", "cache_hit_rate", "timeline", "latency") if text in caption(rows)] == []


@pytest.mark.slow
def test_the_captions_of_the_workload_describe_their_own_figure(tmp_path):
    first, *others = read(workload(tmp_path / "one"))
    files = workload_images([first, replace(first, row=replace(first.row, evictions=3)), *others])
    latency, timeline = (files[f"{name}-caption.txt"].decode() for name in ("latency", "timeline"))
    assert "evicted" in latency
    assert "evicted" not in timeline
    assert "offered load" not in latency
    assert "offered load" in timeline
