"""Experiments that vary one setting, from the file to the figure."""

from __future__ import annotations

import cProfile
import csv
import io
import json
import pstats
import tracemalloc
from operator import itemgetter

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.java_value import as_text
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.axis import DEPLOYMENT_AXES, deployment_axis
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError, read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import (
    all_measurements,
    estimate,
    plan_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import key_of, read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties import hadoop_properties

from tests.unit.plugins.module_utils.benchmark.test_logs import trial
from tests.unit.plugins.module_utils.experiment.test_file import problems
from tests.unit.plugins.module_utils.experiment.test_plan import definition, leave
from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, LATENCY, LOG, measured

BASE = "clients: 1\nrepetitions: 1\nwarmups: 0\noperations: write\n"
LAMBDAFS = BASE + "systems: lambdafs\n"
WORKLOAD = "clients: 1\noperations: random_workload\n"


def points(text, system="lambdafs"):
    return plan_of(definition(text.encode()), [])["systems"][system]["sizes"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (BASE + "axis: threads", "axis is 'threads', expected one setting with its values"),
        (BASE + "axis: {threads: 1, trials: 1}", "expected one setting with its values"),
        (BASE + "axis: {timeout: [1, 2]}", "axis has 'timeout', expected one of heap_gib, threads"),
        (BASE + "axis: {shuffle: [true, false]}", "axis has 'shuffle'"),
        (BASE + "axis: {threads: []}", "axis.threads is [], expected numbers"),
        (BASE + "axis: {threads: [1, [2]]}", "expected numbers"),
        (BASE + "axis: {threads: [2, '2']}", "expected each value once"),
        (BASE + "axis: {threads: [0, 2]}", "operations.write: threads is 0, expected a whole number"),
        (BASE + "axis: {threads: [.nan, 2]}", "operations.write: threads is nan, expected a whole number"),
        (BASE + "axis: {workload_threads: [1, 2]}", "workload_threads does not affect write"),
        (
            BASE + "systems: hopsfs\naxis: {cache_entries: 1}",
            "does not affect hopsfs, expected lambdafs or hopsfs_cache",
        ),
        (BASE + "systems: hopsfs\naxis: {serverless.a: 1}", "serverless.a does not affect hopsfs, expected lambdafs"),
        (BASE + "axis: {7: [1, 2]}", "axis has 7, expected one of"),
        (BASE + "axis: {fs.defaultFS: [a, b]}", "fs.defaultFS, which the deployment needs"),
        (BASE + "axis: {serverless.localmode.enabled: true}", "which the deployment needs"),
        (BASE + "axis: {serverless.openwhisk.auth: [a, b]}", "marks it as a secret"),
        (BASE + "axis: {ssl.keystore.password: [a, b]}", "marks it as a secret"),
        (BASE + "axis: {serverless.deployments.max: [1, 2]}", "use the axis namenode_deployments"),
        (BASE + "axis: {io.hops.session.pool.size: [1, 2]}", "read from ndb-config.properties"),
        (BASE + "axis: {a.b: [1, null]}", "expected numbers, booleans or words"),
        (BASE + "axis: {a.b: [.inf]}", "expected numbers, booleans or words"),
        (BASE + "axis: {a.b: ['{{ x }}']}", "expected numbers, booleans or words"),
        (BASE + "axis: {a.b: [true, 'true']}", "expected each value once"),
        (BASE + "axis: {lambdafs_random_http_percent: [0, 101]}", "expected numbers from 0 to 100"),
        (BASE + "axis: {lambdafs_namenode_cache: [0, 1]}", "expected true or false"),
        (BASE + "deployment: {}\nprepare: {}", "use repeat/experiment.yml"),
        (LAMBDAFS + "axis: {cache_entries: [0, 2]}", "expected whole numbers of 1 or more"),
        (LAMBDAFS + "axis: {threads: 2}\nnamenode_deployments: 2", "both axis and namenode_deployments are given"),
        (BASE + "axis: {hopsfs_namenodes: 2}\nhopsfs_namenodes: 2", "both axis and hopsfs_namenodes are given"),
        ("clients: [1, 2]\noperations: write\naxis: {threads: [1, 2]}", "expected one number beside threads"),
        ("clients: 1\noperations: list_dirs\naxis: {threads: [1, 999]}", "threads is 999, expected no more than"),
        (f"clients: 1\noperations: write\naxis: {{threads: {list(range(1, 2000))}}}", "too many runs"),
        (WORKLOAD + "axis: {workload_kill_interval: [0, 30]}", "is 30, expected 0 for HopsFS"),
        (WORKLOAD + "systems: lambdafs\nsettings: {workload_kill_interval: 60}", "less than the workload's duration"),
        (WORKLOAD + "settings: {workload_kill_interval: 0.5}", "expected a whole number of seconds"),
    ],
    ids=lambda value: value[-40:],
)
def test_an_axis_that_cannot_be_measured_is_rejected(text, expected):
    (problem,) = problems(text)
    assert expected in problem


def test_a_benchmark_setting_does_not_change_the_deployment():
    found = points(LAMBDAFS + "settings: {threads: 9}\naxis: {threads: ['2', 4]}")
    assert [point["runs"][0]["settings"]["threads"] for point in found] == [4, 2]
    assert not any(point["reconfigure"] or point["properties"] or point["variables"] for point in found)


@pytest.mark.parametrize("name", [*DEPLOYMENT_AXES, "serverless.mine", "ipc.client.ping"])
def test_each_value_of_a_deployment_setting_has_its_own_result(tmp_path, name):
    axis = deployment_axis(name)
    system, values = axis.systems[-1], [2, 3] if axis.values.accepts(2) else [False, True]
    series = definition(f"{BASE}systems: {system}\naxis: {{{name}: {values}}}".encode())
    before = json.dumps(series)
    low, high = all_measurements(series)
    assert key_of(low["labels"]) != key_of(high["labels"])
    leave(tmp_path, high, 1)
    (left,) = plan_of(series, read_results(tmp_path))["systems"][system]["sizes"]
    assert left["reconfigure"]
    applied = (left["hopsfs_namenodes"], *left["properties"].values(), *left["variables"].values())
    assert {values[0], "0.02"} & {*applied}
    assert json.dumps(series) == before


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("random_http_percent", 12.5),
        ("straggler_mitigation", True),
        ("write_only_deployments", 1),
        ("access_time_precision_ms", 5),
        ("namenode_cache", True),
    ],
)
def test_a_setting_as_an_axis_gives_the_properties_of_that_setting(name, value):
    facts = {"conf_dir": "/", "deployments": 4, "zookeeper": [], "endpoint": "", "random_http_percent": 0}
    (point,) = points(f"{LAMBDAFS}axis: {{lambdafs_{name}: {value}}}")
    for role, key in {"client": "properties", "namenode": "namenode_properties"}.items():
        as_setting = hadoop_properties(facts | {name: value}, "hdfs_site", role)
        as_axis = hadoop_properties(facts, "hdfs_site", role) | {one: as_text(text) for one, text in point[key].items()}
        assert as_setting.items() <= as_axis.items()
    assert point["changes_release"] == ("write_only" in point["load"]) == (name == "write_only_deployments")


@pytest.mark.parametrize(
    ("name", "counts"), [("serverless.a", [3, 1, 1]), ("metadatacache.a", [1, 1, 3]), ("dfs.a", [3, 3, 3])]
)
def test_only_the_systems_that_may_read_a_property_are_reconfigured(name, counts):
    text = f"{BASE}systems: [lambdafs, hopsfs, hopsfs_cache]\naxis: {{{name}: [1, 2, 3]}}"
    found = [points(text, system) for system in ("lambdafs", "hopsfs", "hopsfs_cache")]
    assert list(map(len, found)) == counts
    for own in found:
        expected = [(True, {name: value}) for value in (3, 2, 1)] if len(own) > 1 else [(False, {})]
        assert [(point["reconfigure"], point["properties"]) for point in own] == expected


def with_throughputs(directory, *throughputs):
    for run, throughput in zip(sorted(directory.glob("runs/*")), throughputs, strict=True):
        (run / "leader.log").write_text(LOG.format(throughput=throughput), encoding="utf-8")
    return report_of([directory])[0]


def ratios(rows):
    table = csv.DictReader(io.StringIO(ratio_tables(rows)["csv"]))
    columns = itemgetter("axis_value", "baseline_axis_value", "ratio")
    return sorted(
        (row["series"].partition(",")[0], *columns(row)) for row in table if row["metric"] == "throughput_ops_per_s"
    )


@pytest.mark.parametrize(
    ("axis", "ticks"),
    [
        ("serverless.mine: [4, 0.5]", ["0.5", "4"]),
        ("serverless.mine: [lru, fifo]", ["lru", "fifo"]),
        ("serverless.mine: [8, auto]", ["8", "auto"]),
        ("lambdafs_straggler_mitigation: [false, true]", ["false", "true"]),
        ("namenode_deployments: [1, 2]", ["1", "2"]),
    ],
)
def test_an_unaffected_system_is_the_flat_baseline(tmp_path, axis, ticks):
    directory = measured(tmp_path / "one", f"{BASE}systems: [lambdafs, hopsfs, hopsfs_cache]\naxis: {{{axis}}}")
    rows = with_throughputs(directory, 100, 300, 50, 200)
    assert ratios(rows) == sorted(
        [("HopsFS+Cache", "", "", "4"), ("λFS", ticks[0], "", "2"), ("λFS", ticks[1], "", "6")]
    )
    assert "does not affect HopsFS or HopsFS+Cache" in " ".join(ratio_tables(rows)["txt"].split())
    panel = figure_of(rows).axes[0]
    assert [tick.get_text() for tick in panel.get_xticklabels()] == ticks
    lines = {line.get_gid(): line for line in panel.lines}
    assert list(lines["lambdafs-throughput_ops_per_s"].get_xdata()) == list(panel.get_xticks())
    assert list(lines["lambdafs-throughput_ops_per_s"].get_ydata()) == [100, 300]
    assert list(lines["hopsfs-throughput_ops_per_s"].get_ydata()) == [50, 50]


def test_an_unaffected_lambdafs_is_compared_with_each_point_of_hopsfs(tmp_path):
    rows = with_throughputs(measured(tmp_path / "one", BASE + "axis: {hopsfs_namenodes: [1, 4]}"), 900, 100, 300)
    assert ratios(rows) == [("λFS", "", "1", "9"), ("λFS", "", "4", "3")]
    assert figure_of(rows).axes[0].get_ylim()[1] > 900


def test_a_flat_series_is_reported_before_the_others_have_run(tmp_path):
    rows = report_of([measured(tmp_path / "one", BASE + "axis: {lambdafs_hopsfs_handlers: [1, 4]}")])[0][:1]
    assert " any " in ratio_tables(rows)["txt"]
    assert list(figure_of(rows).axes[0].lines[0].get_ydata()) == [200, 200]


def test_further_values_need_no_further_runs_of_the_baseline(tmp_path):
    directory = measured(tmp_path / "one", BASE + "axis: {serverless.mine: [a, b]}")
    series = read_experiment(f"{BASE}axis: {{serverless.mine: [a, b, c]}}".encode(), "one.yml")
    plan = plan_of(series | {"deployment": DEPLOYMENT}, read_results(directory))
    assert (plan["done"], plan["left"], plan["systems"]["hopsfs"]["sizes"]) == (3, 1, [])


def test_the_key_namenode_deployments_is_short_for_that_axis():
    short = definition(f"{LAMBDAFS}namenode_deployments: [2, 1]".encode())
    assert short == definition(f"{LAMBDAFS}axis: {{namenode_deployments: [1, 2]}}".encode())


def test_a_stored_definition_without_the_key_axis_still_opens(tmp_path):
    file = measured(tmp_path / "one", LAMBDAFS + "namenode_deployments: [1, 2]") / "experiment.json"
    stored = json.loads(file.read_text(encoding="utf-8"))
    del stored["axis"]
    file.write_text(json.dumps(stored), encoding="utf-8")
    assert [row.namenodes for row in report_of([file.parent])[0]] == [1, 2]


def test_only_runs_with_kills_have_that_label():
    series = definition(
        f"{WORKLOAD}systems: lambdafs\nrepetitions: 1\naxis: {{workload_kill_interval: [0, 30]}}".encode()
    )
    assert [run["labels"]["settings"].get("workload_kill_interval") for run in all_measurements(series)] == [None, 30]


def test_the_estimate_bills_the_hopsfs_namenodes_of_each_point():
    plan = plan_of(definition(f"{BASE}systems: hopsfs\naxis: {{hopsfs_namenodes: [1, 4]}}".encode()), [])
    found = estimate(plan, [], {"hopsfs": 1, "hopsfs_namenode": 0})
    written = plan["systems"]["hopsfs"]["sizes"][0]["runs"][0]["settings"]
    reset = 2 * written["threads"] * written["operations"] * (written["trials"] + 1) / 10_000
    first, second = 120 + 180 + reset, 180 + reset
    assert found["seconds"] == round(first + second)
    assert found["client_hours"]["hopsfs_namenode"] == pytest.approx((4 * first + second) / 3600, abs=1e-3)


def test_the_cost_of_a_namenode_follows_its_cpu(tmp_path):
    text = LAMBDAFS + "axis: {eks_openwhisk_namenode_millicpus: [1000, 2000]}"
    small, large = report_of([measured(tmp_path / "one", text, latency_ms=LATENCY, live_namenodes=[1])])[0]
    assert large.namenode_usd_per_hour - small.namenode_usd_per_hour == pytest.approx(0.03827)


@pytest.mark.parametrize(
    ("text", "label", "ticks"),
    [
        ("axis: {threads: [1, 8, 64]}", "client threads on each VM", ["1", "8", "64"]),
        ("systems: hopsfs\naxis: {hopsfs_namenodes: [1, 4]}", "HopsFS NameNodes", ["1", "4"]),
        ("systems: lambdafs\naxis: {cache_entries: [10, 1000000]}", "cache size", ["10", "1000000"]),
    ],
)
def test_the_figure_has_the_setting_on_its_horizontal_axis(tmp_path, text, label, ticks):
    panel = figure_of(report_of([measured(tmp_path / "one", BASE + text)])[0]).axes[0]
    assert panel.get_xlabel().startswith(label)
    assert [tick.get_text() for tick in panel.get_xticklabels()] == ticks
    assert list(panel.lines[0].get_xdata()) == list(map(int, ticks))


def test_experiments_share_a_figure_only_if_they_have_the_same_axis(tmp_path):
    one, two = (measured(tmp_path / name, LAMBDAFS + "axis: {threads: [1, 2]}") for name in ("one", "two"))
    assert len(report_of([one, two])[0]) == 4
    with pytest.raises(ExperimentError, match="one has the axis threads, plain has no axis, expected the same axis"):
        report_of([one, measured(tmp_path / "plain", LAMBDAFS)])


def test_ten_times_the_runs_and_trials_take_at_most_ten_times_the_work(tmp_path):
    """Counts function calls, which unlike seconds do not depend on the machine's load."""

    def cost(name, values, trials):
        directory = measured(tmp_path / name, f"{LAMBDAFS}axis: {{threads: {list(range(1, values + 1))}}}")
        for run in directory.glob("runs/*"):
            (run / "follower-i-1.log").write_text(trial(9, 0) * trials, encoding="utf-8")
        tracemalloc.start()
        with cProfile.Profile() as profile:
            assert len(report_of([directory])[0]) == values
        peak = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        return pstats.Stats(profile).total_calls, peak

    usual = cost("usual", 10, 20)
    for large in (cost("more-runs", 100, 20), cost("longer-logs", 10, 200)):
        assert large[0] <= 10.5 * usual[0]
        assert large[1] <= 10.5 * usual[1]
